// Derives the wallet's GraphQL schema and the route table of its AppSync resolver from its OpenAPI document.

/** Where the released schema differs from the rules below. A new route needs no entry. */
const RELEASED = {
    typeNames: { AuditEvent: 'Deed', Rejection: 'Refusal', NewToken: 'ScimToken' },
    results: { setLimit: 'Payment', mergeUsers: 'Merge' },
    /** Types that have the fields of another one. */
    copies: { Merge: 'Progress' },
    /** These fields have another type. The fields with null are for browsers only. */
    fields: { Me: { csrf: null }, Start: { people: null }, Nothing: { ok: 'Boolean' }, ScheduleChange: { id: 'String', failure: 'String!' } },
    /** The fields of these types stay non-null, so the resolver reports a proposal as an error. */
    strictTypes: ['Person', 'Redemption'],
    stringArguments: {
        limit: ['users', 'people', 'allUsers', 'everybody', 'audit', 'auditEvents', 'deeds', 'payroll'],
        offset: ['payrolls', 'payroll'],
        from: ['feed', 'history', 'userHistory'],
        to: ['feed', 'history', 'userHistory'],
        active: ['changeUser', 'changePerson'],
    },
};
/** Credentials that AppSync does not accept, the chat service's signed commands, and proofs. */
const HTTP_ONLY = /^\/api\/(login$|logout$|tokens\b|chat$|proofs\b)/;
/** The integer fields that can exceed the 32 bits of Int. */
const LARGE_FIELD = /Ms$|^block|Block$|^chainId$/;
const SCALARS = { string: 'String', boolean: 'Boolean', integer: 'Int', number: 'Float', object: 'AWSJSON' };

const HEADER = `# scripts/reference generates this file from the wallet's /openapi.json, which describes the arguments. Do not edit it.
# The wallet API as GraphQL for AWS AppSync. Amounts are decimal strings, such as "1,234.50".
# The argument \`once\` is the idempotency key: repeating a mutation with the same key returns the original payment.
# When the wallet rejects a request, the GraphQL error has the wallet's stable error code in \`errorInfo.code\`.
# The request header \`Otento-Language: ja\` selects Japanese for errors and notifications.
# A type whose name ends in Page has the cursor \`next\`, which is empty on the last page. Pass it as \`after\` to get the next page.`;
const SUBSCRIPTION = `type Subscription {
  "Receive the bonuses given through this GraphQL API, with the fields that the giver's mutation selected"
  bonusGiven: Payment @aws_subscribe(mutations: ["giveBonus"])
  "Receive the IDs of the posts created through this GraphQL API, if the giver's mutation selected them"
  postCreated: Progress @aws_subscribe(mutations: ["createPost"])
}`;

/** @typedef {Record<string, any>} Json */

/** @type {(schema: Json) => string | undefined} */
const referencedName = (schema) => schema.$ref?.split('/').at(-1);

/**
 * Returns the routes that GraphQL offers. `results` holds the alternatives of a route's response.
 * @param {Json} paths
 * @returns {Json[]}
 */
function listOperations(paths) {
    return Object.entries(paths).flatMap(([path, methods]) => Object.entries(methods).flatMap(([method, route]) => {
        const schema = route.responses[200].content['application/json']?.schema;
        if (!schema || HTTP_ONLY.test(path)) return [];
        const results = schema.anyOf ?? [schema];
        const rejectsProposal = results.length > 1 && RELEASED.strictTypes.includes(referencedName(results[0]));
        return [{ ...route, name: route.operationId, method: method.toUpperCase(), path, results, rejectsProposal }];
    }));
}

/**
 * Returns the text of schema.graphql, and the declarations that resolver.js needs.
 * @param {Json} document
 */
export function graphqlFiles({ paths, components: { schemas } }) {
    const operations = listOperations(paths);
    /** The names of the schemas that the results contain. */
    const reached = new Set();

    /** @type {(schema: Json, required: boolean, large?: boolean) => string} */
    function typeOf(schema, required, large = false) {
        if (schema.anyOf) return typeOf(schema.anyOf[0], required && schema.anyOf.every(({ type }) => type !== 'null'), large);
        const name = referencedName(schema);
        if (name) reached.add(name);
        const scalar = large && schema.type === 'integer' ? 'Float' : SCALARS[schema.type];
        const type = schema.items ? `[${typeOf(schema.items, true, large)}]` : RELEASED.typeNames[name] ?? name ?? scalar;
        return required && name !== 'Nothing' ? `${type}!` : type;
    }

    /** @param {Json} operation */
    function declareOperation({ name, summary, description, deprecated, parameters, requestBody, results, rejectsProposal }) {
        const body = requestBody?.content['application/json'].schema;
        const inputs = [
            ...parameters.map((one) => (one.name === 'Idempotency-Key' ? { ...one, name: 'once' } : one)),
            ...Object.entries(body?.properties ?? {}).map(([key, schema]) => ({ name: key, schema, required: body.required.includes(key) })),
        ];
        const list = inputs.map(({ name: key, schema, required }) => `${key}: ${typeOf(
            RELEASED.stringArguments[key]?.includes(name) ? { type: 'string' } : schema, required, schema.maximum >= 2 ** 31)}`).join(', ');
        const text = deprecated
            ? `Deprecated alias of ${operations.find((one) => one.summary === summary && !one.deprecated).name}`
            : [summary, ...description.match(/Requires the [^.]* role/) ?? [],
                ...rejectsProposal ? ['A proposal is an error of the type Proposed'] : []].join('. ');
        const result = typeOf(name in RELEASED.results ? { $ref: RELEASED.results[name] } : results[0], true);
        return `  ${JSON.stringify(text)}\n  ${name}${list && `(${list})`}: ${result}\n`;
    }

    /**
     * Declares an object type. A field is nullable if a response can have an alternative type that lacks it.
     * @param {string} name
     */
    function declareType(name) {
        const own = schemas[RELEASED.copies[name] ?? name];
        const alternatives = operations.filter(({ results, rejectsProposal }) => !rejectsProposal && referencedName(results[0]) === name)
            .flatMap(({ results }) => results.map((one) => schemas[referencedName(one)]));
        const derived = Object.entries(own.properties ?? {}).map(([key, schema]) =>
            [key, typeOf(schema, [own, ...alternatives].every(({ required }) => required?.includes(key)), LARGE_FIELD.test(key))]);
        const fields = Object.entries({ ...Object.fromEntries(derived), ...RELEASED.fields[name] }).filter(([, type]) => type);
        return `${own.description ? `${JSON.stringify(own.description)}\n` : ''}type ${RELEASED.typeNames[name] ?? name} { ${
            fields.map(([key, type]) => `${key}: ${type}`).join(', ')} }\n`;
    }

    const [queries, mutations] = ['GET', 'POST'].map((method) => operations.filter((one) => one.method === method));
    const roots = Object.entries({ Query: queries, Mutation: mutations })
        .map(([name, list]) => `type ${name} {\n${list.map(declareOperation).join('')}}`);
    // Declaring a type adds the types of its fields to the set, and the loop visits those too.
    const types = new Map();
    for (const name of reached) types.set(name, declareType(name));
    return {
        schema: [HEADER, ...roots, SUBSCRIPTION, [...reached].sort().map((name) => types.get(name)).join('')].join('\n\n'),
        routes: `const ROUTES = {\n${[...queries, ...mutations].map(({ name, method, path }) => `    ${name}: '${method} ${path}',\n`).join('')}};\n`
            + `const REJECT_PROPOSALS = [${operations.filter((one) => one.rejectsProposal).map(({ name }) => `'${name}'`).join(', ')}];\n`,
    };
}
