// Helpers for tests whose cluster continues a chain imported from GoQuorum.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { TEST_DATA, check, run } from '../lib.mjs';

/**
 * Stops the cluster, initializes every member with `genesis`, and imports the chain in `file` if it is given. Returns
 * the JSON output of each import. The nodes keep their keys and addresses, and `cluster.up()` starts them again.
 */
export async function importChain(cluster, genesis, file) {
    const answers = [];
    const otento = async (...args) => {
        const { code, stdout, stderr } = await run(cluster.otento, args, { timeout: 0 });
        check(code === 0, `otento ${args.join(' ')} succeeds: ${stderr.slice(-600)}`);
        return stdout.trim().split('\n').at(-1);
    };
    await cluster.up('--down');
    for (const { datadir } of cluster.nodes) {
        for (const name of ['geth/chaindata', 'geth/genesis.json', 'geth/transactions.journal', 'raft-wal']) {
            rmSync(join(datadir, name), { recursive: true, force: true });
        }
        await otento('--datadir', datadir, 'init', genesis);
        if (file) answers.push(JSON.parse(await otento('--datadir', datadir, 'import', '--json', file)));
    }
    return answers;
}

/** Returns the paths of the chain that GoQuorum 2.4 wrote, a funded account, and the recorded facts about the chain. */
export function quorumChain() {
    const folder = join(TEST_DATA, 'quorum24-chain-a');
    const read = (name) => JSON.parse(readFileSync(join(folder, name), 'utf8'));
    return { genesis: join(folder, 'genesis.json'), file: join(folder, 'chain.rlp.gz'),
        account: read('identity/accounts.json')[0], facts: read('facts.json') };
}
