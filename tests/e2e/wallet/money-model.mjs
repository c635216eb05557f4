// Runs random sequences of everything that moves coins, mixed with pauses, crashes, database restores and ledger
// restores. After every step, the ledger must equal an independent model, nothing may be paid twice, and nothing may
// stay pending.
//
//   node tests/e2e/wallet/money-model.mjs --seed 1 --seeds 20 --steps 80 [--postgres] [--verbose]
//
// A seed determines the steps and their outcomes. Only the moment at which a crash meets a request varies. With an odd seed,
// the payroll key pays every run of two or more lines.
import { parseOptions } from '../support/lib.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';
import { Sequence } from '../support/wallet/sequence.mjs';
import * as steps from '../support/wallet/steps.mjs';
import { Wallet } from '../support/wallet/wallet.mjs';

const options = parseOptions({ seed: 1, seeds: 1, steps: 60, postgres: false, verbose: false });

/** Draws and runs one step. */
function advance(run) {
    const weighted = [[3, steps.transfer], [2, steps.bonus], [2, steps.changeSupply], [1, steps.proposeMint], [2, steps.approve],
        [9, steps.repeat], [4, steps.payroll], [run.model.paused ? 20 : 2, steps.togglePause],
        [2, steps.post], [3, steps.react], [5, steps.reverse], [1, steps.redeem], [3, steps.refund], [4, steps.payRequest],
        [3, steps.changeMonth], [2, steps.join], [run.model.database.disabled.size > 0 ? 6 : 3, steps.leaveOrReturn],
        [1, () => run.crash()], [2, () => run.backUpDatabase()], [5, () => run.restoreDatabase()],
        [1, () => run.backUpLedger()], [3, () => run.restoreLedger()]];
    return run.random.pick(weighted.flatMap(([weight, action]) => Array(weight).fill(action)))(run);
}

for (let seed = options.seed; seed < options.seed + options.seeds; seed++) {
    await suite(`the wallet and its model, seed ${seed}`, async () => {
        const wallet = await Wallet.start({ ...options, fileKeys: true, blockTime: 1,
            flags: ['--payroll-key-lines', String(seed % 2 === 1 ? 2 : 0)] });
        teardown((failed) => wallet.end(failed));
        const run = new Sequence(wallet, seed);
        const printSteps = () => console.error(run.log.join('\n'));
        onFailure(printSteps);
        await run.start();
        step(`the ledger equals the model after each of ${options.steps} steps`, async () => {
            for (let i = 0; i < options.steps; i++) {
                await advance(run);
                await run.verify();
            }
            if (options.verbose) printSteps();
        });
    });
}
