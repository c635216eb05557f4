// Plays a company's year against mocks of Entra ID, Okta, Keycloak and Cognito: hires, leavers, rehires, changed and reused
// addresses, group changes, imports and database restores, in random order. No person may reach another's account, no
// employee's coins may be out of reach without a warning, and roles must match the directory.
//
//   node tests/e2e/wallet/employee-lifecycle.mjs --seed 1 --seeds 200 [--steps 40]
//
// The seed chooses the provider, and whether it sends employee numbers.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Random } from '../../faults/random.mjs';
import { parseOptions } from '../support/lib.mjs';
import { independentStep, suite, teardown } from '../support/suite.mjs';
import { Company } from '../support/wallet/company.mjs';
import { DIRECTORIES } from '../support/wallet/directories.mjs';
import { Provider } from '../support/wallet/provider.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const options = parseOptions({ seed: 1, seeds: 8, steps: 40 });
const EVENTS = Object.entries({ hire: 5, logIn: 7, pay: 7, leave: 5, rehire: 3, changeAddress: 2, changeGroup: 3, importAll: 1, decideProposals: 1, restore: 1 })
    .flatMap(([name, weight]) => Array(weight).fill(name));

await suite("a company's year", async () => {
    const wallet = await Wallet.start({ ...options, fileKeys: true, blockTime: 1 });
    const provider = await Provider.start();
    teardown(async () => {
        provider.stop();
        await wallet.end(false);
    });
    for (let seed = options.seed; seed < options.seed + options.seeds; seed++) {
        const directory = new DIRECTORIES[seed % 4]();
        const hasNumbers = seed % 8 < 4;
        independentStep(`seed ${seed}: ${directory.constructor.name}${hasNumbers && directory.provisions ? ' with employee numbers' : ''}`, async () => {
            await wallet.stop();
            rmSync(join(wallet.dir, 'wallet'), { recursive: true });
            provider.onlyInUserInfo = directory.onlyInUserInfo ?? [];
            wallet.serve = () => Wallet.prototype.serve.call(wallet, ['--init', '--issuer', provider.url, '--client', 'wallet', ...directory.flags]);
            await wallet.serve();
            const random = new Random(seed);
            const company = new Company({ wallet, provider, directory, random, hasNumbers });
            try {
                await company.start();
                for (let i = 0; i < options.steps; i++) await company[random.pick(EVENTS)]();
                await company.finish();
            } catch (error) {
                console.error(`seed ${seed}:\n${company.log.join('\n')}\n${error.message}`);
                throw error;
            }
        });
    }
});
