// Generates the pages of subcommands, flags and TOML keys from the tables that --help prints.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { page } from './markdown.mjs';

const TOML = `\`--config FILE\` reads flags from a TOML file. A key is a flag's name without the dashes, and a flag on the command line overrides
the file. A name with a dot can be written as a table.`;

const INTRODUCTIONS = {
    otento: `${TOML} In a table, \`enabled\` sets the flag that has the table's name:

\`\`\`toml
datadir = "/var/lib/otento"

[http]
enabled = true
port = 8545
api = ["eth", "net", "web3"]
\`\`\`

The node also reads the files that \`geth dumpconfig\` writes. The tables show those keys, such as \`Node.DataDir\`, below the flag. If a flag
has several names, the first is the standard one and the others are aliases.`,
    'otento-fleet': 'If a flag has several names, the first is the standard one and the others are aliases.',
    'otento-wallet': `${TOML} If a flag has several names, the first is the standard one and the others are aliases.`,
};

/**
 * Returns each program's page by file name.
 * @param {string} manualProgram  Path of otento-manual.
 * @returns {Record<string, string>}
 */
export function flagPages(manualProgram) {
    const folder = mkdtempSync(join(tmpdir(), 'otento-manual-'));
    try {
        execFileSync(manualProgram, [folder]);
        return Object.fromEntries(Object.entries(INTRODUCTIONS).map(([program, introduction]) => [`${program}.md`,
            page(`${program}: subcommands and flags`, introduction, readFileSync(join(folder, `${program}.md`), 'utf8'))]));
    } finally {
        rmSync(folder, { recursive: true, force: true });
    }
}
