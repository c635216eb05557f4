// Runs the tests of web3.py, web3j and go-ethereum, which are in tests/e2e/languages.
import { join } from 'node:path';
import { clientSuite, parseClientOptions } from '../support/clients/endpoint.mjs';
import { built, java, python, runClient } from '../languages/built.mjs';
import { check } from '../support/lib.mjs';
import { independentStep } from '../support/suite.mjs';

const options = parseClientOptions();

/** For each client: its command, and the pattern of the line that it prints for a test that passed. */
const CLIENTS = {
    'web3.py': [() => python(join(import.meta.dirname, '../languages/python/test_web3py.py')), /^test_.* ok$/gm],
    web3j: [() => java('Web3jTest'), /^PASS: .*/gm],
    'go-ethereum': [() => [built('go/test'), '-test.v'], /^--- PASS: .*/gm],
};

// The nodes of an imported chain report seconds by default, as they do for JavaScript clients. go-ethereum needs the
// original headers, so the URL selects nanoseconds.
const flags = options.imported ? ['--http.seconds'] : [];
const query = options.imported ? '/?timestamps=nanoseconds' : '';

await clientSuite('clients in Python, Java and Go', options, flags, ({ rpc, ws }) => {
    const variables = { RPC_URL: rpc + query, WS_URL: ws + query, CHAIN: options.imported ? 'imported' : 'new' };
    for (const [name, [command, passedTest]] of Object.entries(CLIENTS)) {
        independentStep(`${name} sends, reads and follows events`, async (t) => {
            const output = await runClient(command(), built('contract'), variables);
            const passed = output.match(passedTest);
            check(passed, `${name} ran its tests: ${output}`);
            for (const line of passed) t.diagnostic(line);
        });
    }
});
