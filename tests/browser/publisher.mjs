// Publishes checkpoints to real nodes, with the members' own cosignatures and a log key and a witness key of the test.
import { call, until } from '../e2e/support/lib.mjs';
import { Signer, policyOf } from './proof-files.mjs';

/** Returns the policy of the nodes at `urls`, and a function that attests their newest block and returns its number. */
export async function publisherOf(urls) {
    const nodes = await Promise.all(urls.map((url) => until('the node has a member key', async () => {
        const node = await call(url, 'otento_attestation');
        return node.verifierKey && node;
    })));
    const [log, witness] = [Signer.log(nodes[0].origin), Signer.witness('witness.example')];
    const onEach = (method, ...params) => Promise.all(urls.map((url) => until(`${method} succeeds`, () => call(url, method, params))));
    return {
        log,
        policy: policyOf(log.vkey, nodes.map(({ verifierKey }) => verifierKey), witness.vkey),
        async publish({ witnessAgeS = 0 } = {}) {
            const head = Math.max(...(await onEach('eth_blockNumber')).map(Number));
            const signed = await onEach('otento_checkpoint', head + 1);
            const text = signed[0].checkpoint;
            const lines = [log.line(text), ...signed.map(({ cosignature }) => cosignature),
                witness.line(text, Math.floor(Date.now() / 1000) - witnessAgeS)];
            await onEach('otento_publishCheckpoint', `${text}\n${lines.join('')}`);
            return head;
        },
    };
}
