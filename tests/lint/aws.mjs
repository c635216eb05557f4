// Validates the templates in deploy/aws against AWS's schemas, and the workflow against the Amazon States Language.
// usage: aws.mjs FOLDER CFN-LINT
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const [folder, cfnLint] = process.argv.slice(2);
const template = join(folder, 'template.yaml');
// Extract the workflow definition, which is the template's only multi-line JSON string.
const definition = /DefinitionString: \|\n((?: {8}.*\n)+)/.exec(readFileSync(template, 'utf8'))?.[1];
if (!definition) throw new Error(`${template} has no workflow`);
const dir = mkdtempSync(join(tmpdir(), 'otento-aws-'));
try {
    const wallet = join(dir, 'otento-wallet.yaml');
    writeFileSync(wallet, execFileSync(process.execPath, [join(folder, 'wallet/pack.mjs')]));
    if (spawnSync(cfnLint, [template, wallet], { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
    const file = join(dir, 'workflow.json');
    writeFileSync(file, definition);
    const validator = join(dirname(fileURLToPath(import.meta.url)), 'node_modules/asl-validator/dist/bin/asl-validator.js');
    console.log(execFileSync(process.execPath, [validator, '--no-arn-check', '--json-path', file]).toString());
} finally {
    rmSync(dir, { recursive: true, force: true });
}
