// Validates the templates in deploy/aws against AWS's schemas, and the workflow against the Amazon States Language.
// usage: aws.mjs FOLDER CFN-LINT
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const INLINE_BYTES_MAX = 51_200;
const BUCKET_BYTES_MAX = 1_000_000;

/**
 * Checks that ECS may start exactly one extra task for each allowed number of nodes.
 * @param {string} text
 */
function checkSizes(text) {
    for (let nodes = 1; nodes <= 9; nodes++) {
        const percent = Number(new RegExp(`"${nodes}": \\{ MaximumPercent: (\\d+)`).exec(text)?.[1]);
        if (Math.floor(nodes * percent / 100) !== nodes + 1) throw new Error(`MaximumPercent for ${nodes} nodes must allow one extra task`);
    }
}

const [folder, cfnLint] = process.argv.slice(2);
const template = join(folder, 'template.yaml');
// Extract the workflow definition, which is the template's only multi-line JSON string.
const definition = /DefinitionString: \|\n((?: {8}.*\n)+)/.exec(readFileSync(template, 'utf8'))?.[1];
if (!definition) throw new Error(`${template} has no workflow`);
const dir = mkdtempSync(join(tmpdir(), 'otento-aws-'));
try {
    const wallet = join(dir, 'otento-wallet.yaml');
    writeFileSync(wallet, execFileSync(process.execPath, [join(folder, 'wallet/pack.mjs')]));
    if (statSync(template).size > INLINE_BYTES_MAX) throw new Error(`${template} is too large for 'aws cloudformation deploy' without a bucket`);
    if (statSync(wallet).size > BUCKET_BYTES_MAX) throw new Error(`${wallet} is too large for CloudFormation`);
    checkSizes(readFileSync(template, 'utf8'));
    if (spawnSync(cfnLint, [template, wallet], { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
    const file = join(dir, 'workflow.json');
    writeFileSync(file, definition);
    const validator = join(dirname(fileURLToPath(import.meta.url)), 'node_modules/asl-validator/dist/bin/asl-validator.js');
    console.log(execFileSync(process.execPath, [validator, '--no-arn-check', '--json-path', file]).toString());
} finally {
    rmSync(dir, { recursive: true, force: true });
}
