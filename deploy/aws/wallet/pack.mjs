// Prints the deployable CloudFormation template: template.yaml with the GraphQL schema and one resolver per field inlined.
//
//   node deploy/aws/wallet/pack.mjs > otento-wallet.yaml
//
// The result exceeds 51,200 bytes, so `aws cloudformation deploy` needs --s3-bucket.
import { readFileSync } from 'node:fs';

/** @param {string} name */
const read = (name) => readFileSync(new URL(name, import.meta.url), 'utf8');
/** @param {string} text */
const indented = (text) => text.trimEnd().replace(/^(?=.)/gm, ' '.repeat(8));

const schema = read('schema.graphql');
const code = read('resolver.js');
/** @param {string} type */
const fieldsOf = (type) => {
    const body = new RegExp(`^type ${type} \\{\\n(.*?)^\\}`, 'ms').exec(schema)?.[1] ?? '';
    return [...body.matchAll(/^ {2}(\w+)/gm)].map(([, field]) => ({ type, field }));
};
const resolvers = [...fieldsOf('Query'), ...fieldsOf('Mutation')].map(({ type, field }) =>
    `\n  ${type}${field[0].toUpperCase()}${field.slice(1)}: {Type: "AWS::AppSync::Resolver", DependsOn: Schema, Properties: {`
    + `ApiId: !GetAtt Api.ApiId, TypeName: ${type}, FieldName: ${field}, DataSourceName: !GetAtt Wallet.Name, `
    + 'Runtime: {Name: APPSYNC_JS, RuntimeVersion: 1.0.0}, Code: !FindInMap [Resolver, Code, Text]}}').join('');

process.stdout.write(read('template.yaml')
    .replace('      Text: resolver.js', () => `      Text: |\n${indented(code)}`)
    .replace('      Definition: schema.graphql', () => `      Definition: |\n${indented(schema)}`)
    .replace('  # pack.mjs inserts the resolvers here.', () => resolvers.trimStart().replace(/^/, '  ')));
