// Generates the files that follow from a running wallet's OpenAPI document: its copy, the pages' types and the GraphQL API.
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { Wallet } from '../../e2e/support/wallet/wallet.mjs';
import { ROOT, readSource } from './markdown.mjs';
import { graphqlFiles } from './wallet-graphql.mjs';

const { default: openapiTypescript, astToString } = createRequire(join(ROOT, 'tests/e2e/package.json'))('openapi-typescript');
const NOTE = 'scripts/reference generates this file. Do not edit it.';
const RESOLVER = 'deploy/aws/wallet/resolver.js';

/**
 * Formats JSON with a line for each member, down to a depth.
 * @param {any} value
 * @param {number} depth
 * @returns {string}
 */
function formatJson(value, depth, indent = '') {
    if (depth === 0 || typeof value !== 'object' || Array.isArray(value)) return JSON.stringify(value);
    const members = Object.entries(value).map(([key, member]) => `${indent} "${key}": ${formatJson(member, depth - 1, `${indent} `)}`);
    return `{\n${members.join(',\n')}\n${indent}}`;
}

/**
 * Returns the texts of the files by their paths in the repository.
 * @param {string} otento  The node's program, beside which otento-fleet and otento-wallet are.
 */
export async function walletFiles(otento) {
    const wallet = await Wallet.start({ otento: resolve(otento), fileKeys: true });
    const document = JSON.parse(await fetch(`${wallet.url}/openapi.json`).then((response) => response.text()).finally(() => wallet.end()));
    const { schema, routes } = graphqlFiles(document);
    const types = await openapiTypescript({ ...document, paths: {} }, { rootTypes: true, rootTypesNoSchemaPrefix: true });
    return {
        // JSON.parse rounds the largest 64-bit integer.
        'docs/reference/wallet-openapi.json':
            `${formatJson({ 'x-generated': NOTE, ...document }, 3).replaceAll(String(2 ** 63), String(2n ** 63n - 1n))}\n`,
        'web/wallet/src/lib/api.generated.d.ts': `// ${NOTE}\n${astToString(types)}`,
        'deploy/aws/wallet/schema.graphql': schema,
        [RESOLVER]: readSource(RESOLVER).replace(/^const ROUTES = .*?(?=^\/\/ End of the generated)/ms, () => routes),
    };
}
