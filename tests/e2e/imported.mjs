// A cluster that goes on with a chain of GoQuorum's.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { TEST_DATA, check, run } from './lib.mjs';

/// Stops the cluster and gives each member the genesis and, if there is one, the chain of `file`: what each import said. Keys and
/// addresses stay; `cluster.up()` goes on from there.
export async function takeChain(cluster, genesis, file) {
    const answers = [];
    const otento = async (...words) => {
        const { code, stdout, stderr } = await run(cluster.otento, words, { timeout: 0 });
        check(code === 0, `otento ${words.join(' ')} succeeds, but: ${stderr.slice(-600)}`);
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

/// The chain that GoQuorum 2.4 wrote, an account of it with ether, and facts about it.
export function quorumChain() {
    const folder = join(TEST_DATA, 'quorum24-chain-a');
    const read = (name) => JSON.parse(readFileSync(join(folder, name), 'utf8'));
    return { genesis: join(folder, 'genesis.json'), file: join(folder, 'chain.rlp.gz'), account: read('identity/accounts.json')[0], facts: read('facts.json') };
}
