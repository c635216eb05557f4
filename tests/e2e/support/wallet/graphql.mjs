// Executes the wallet's GraphQL schema and AppSync resolver with graphql-js, and checks each response of the wallet
// against the schema more strictly than GraphQL does.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, getNamedType, getNullableType, graphql, isListType, isNonNullType, isObjectType } from 'graphql';
import { ROOT } from '../lib.mjs';

const read = (name) => readFileSync(join(ROOT, 'deploy/aws/wallet', name), 'utf8');

// What AppSync provides to a schema and to a resolver.
const BUILT_INS = 'scalar AWSJSON\ndirective @aws_subscribe(mutations: [String]) on FIELD_DEFINITION\n';
const UTIL = `const util = { error(message, errorType, data, errorInfo) {
    throw Object.assign(new Error(message), { errorType, errorInfo });
} };`;
/** The fields of the HTTP API that only browsers use. */
const BROWSER_FIELDS = ['Me.csrf', 'Start.people'];
const JSON_TYPES = { String: 'string', Boolean: 'boolean', Int: 'number', Float: 'number', AWSJSON: 'object' };

export const SCHEMA_TEXT = read('schema.graphql');
export const RESOLVER_TEXT = read('resolver.js');
export const parseSchema = (text) => buildSchema(BUILT_INS + text);
export const schema = parseSchema(SCHEMA_TEXT);
const resolver = await import(`data:text/javascript,${
    encodeURIComponent(`${RESOLVER_TEXT.replace(/^import .*$/m, UTIL)}\n//# sourceURL=resolver.js`)}`);
/** The queries and mutations by name. */
export const operations = { ...schema.getQueryType().getFields(), ...schema.getMutationType().getFields() };
/** The names of the operations that have succeeded and of the types that their responses have contained. */
export const used = new Set();

/** Fails if a JSON value has another type than the schema says, lacks a field or has one that the schema lacks. */
function checkValue(value, declared, path) {
    const type = getNullableType(declared);
    if (value === null || value === undefined) {
        assert.ok(!isNonNullType(declared), `${path} is missing`);
    } else if (isListType(type)) {
        for (const element of value) checkValue(element, type.ofType, path);
    } else if (isObjectType(type)) {
        used.add(type.name);
        const fields = type.getFields();
        const unknown = Object.keys(value).filter((name) => !fields[name] && !BROWSER_FIELDS.includes(`${type}.${name}`));
        assert.deepEqual(unknown, [], `the type ${type} of ${path} lacks ${unknown}`);
        for (const [name, field] of Object.entries(fields)) checkValue(value[name], field.type, `${path}.${name}`);
    } else {
        assert.equal(typeof value, JSON_TYPES[type.name], `${path} is ${JSON.stringify(value)}`);
    }
}

/** Resolves a query or mutation as AppSync does with an HTTP data source. */
async function resolveOperation(args, { url, headers }, info) {
    const context = { args, info, request: { headers } };
    const { method, resourcePath, params } = resolver.request(context);
    const query = params.query ? `?${new URLSearchParams(params.query)}` : '';
    const response = await fetch(url + resourcePath + query, { method, headers: params.headers, body: params.body });
    const value = resolver.response({ ...context, result: { statusCode: response.status, body: await response.text() } });
    checkValue(value, info.returnType, info.fieldName);
    used.add(info.fieldName);
    return value;
}
const rootValue = Object.fromEntries(Object.keys(operations).map((name) => [name, resolveOperation]));

/** Returns the selection of all fields of a type, at every depth. */
function selectAll(declared) {
    const type = getNamedType(declared);
    return isObjectType(type)
        ? `{ ${Object.values(type.getFields()).map((field) => `${field.name} ${selectAll(field.type)}`).join(' ')} }` : '';
}

/** Returns a client with one method for each operation, which takes its arguments and selects all its fields. */
export function graphqlClient(url, headers) {
    return Object.fromEntries(Object.values(operations).map(({ name, type }) => [name, async (args = {}) => {
        const list = Object.entries(args).map(([key, value]) => `${key}: ${JSON.stringify(value)}`).join(', ');
        const kind = schema.getQueryType().getFields()[name] ? 'query' : 'mutation';
        const source = `${kind} { ${name}${list && `(${list})`} ${selectAll(type)} }`;
        const { data, errors } = await graphql({ schema, source, rootValue, contextValue: { url, headers } });
        if (errors) throw errors[0].originalError ?? errors[0];
        return data[name];
    }]));
}
