// Tests that a client which openapi-python-client generates from /openapi.json pays, thanks and reads a history.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { built, runClient } from '../languages/built.mjs';
import { parseOptions } from '../support/lib.mjs';
import { step, suite, teardown } from '../support/suite.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const python = built('openapi/bin/python');
const wallet = await Wallet.start({ ...parseOptions({}), fileKeys: true });

await suite("a client generated from the wallet's OpenAPI document", () => {
    teardown((failed) => wallet.end(failed));

    step('the generator accepts the document', async () => {
        writeFileSync(join(wallet.dir, 'openapi.json'), await (await fetch(`${wallet.url}/openapi.json`)).text());
        writeFileSync(join(wallet.dir, 'generator.json'), JSON.stringify({ post_hooks: [] }));
        await runClient([python, '-m', 'openapi_python_client', 'generate', '--path', 'openapi.json', '--config', 'generator.json',
            '--meta', 'none', '--output-path', 'wallet_client'], wallet.dir);
    });

    step('the client pays, thanks and reads the history', async () => {
        const user = await wallet.person('Chidori');
        const { token } = await user.post('/api/tokens', { name: 'client', scopes: ['read', 'pay', 'bonus'] });
        await runClient([python, join(import.meta.dirname, '../languages/openapi/use_client.py')], wallet.dir,
            { PYTHONPATH: wallet.dir, WALLET_URL: wallet.url, WALLET_TOKEN: token });
    });
});
