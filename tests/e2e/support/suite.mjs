// Runs an end-to-end test under node:test, as a sequence of named steps that share their processes.
//
// The body of a suite is its setup. It starts what the steps share, and registers the steps and the hooks. The steps
// run in order after the body has returned, so the body cannot use a value that a step assigns.
import { test } from 'node:test';
import { Cluster } from './lib.mjs';

const EXIT_DELAY_MS = 200;

/** The steps and hooks of the suite whose setup is running, or null. */
let registry = null;
let exitTimer;

function register(list, entry) {
    if (!registry) throw new Error('steps and hooks can be registered only during the setup of a suite');
    registry[list].push(entry);
}

/** Registers a step. If it fails, all later steps are reported as not run. `body` receives node:test's context. */
export const step = (name, body) => register('steps', { name, body, required: true });

/** Registers a step that no later step depends on. If it fails, the suite fails but the later steps still run. */
export const independentStep = (name, body) => register('steps', { name, body, required: false });

/** Registers a function that prints diagnostics after a failure, while the processes are still running. */
export const onFailure = (hook) => register('failureHooks', hook);

/** Registers a cleanup function, which receives true if the suite failed. The last one registered runs first. */
export const teardown = (hook) => register('teardownHooks', hook);

/** Returns a promise that rejects on the first unhandled rejection, uncaught exception, SIGINT or SIGTERM. */
function watchForInterruption() {
    return new Promise((_, reject) => {
        process.on('unhandledRejection', reject).on('uncaughtException', reject);
        for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => reject(new Error(`received ${signal}`)));
    });
}

/** Runs `body` as a subtest of `parent`, and returns whether it passed. */
async function runSubtest(parent, name, body) {
    let passed = false;
    await parent.test(name, async (t) => {
        await body(t);
        passed = true;
    });
    return passed;
}

/** Runs every hook, even if some of them throw, and then throws the first error. */
async function runHooks(hooks, ...args) {
    const errors = [];
    for (const hook of hooks) {
        try {
            await hook(...args);
        } catch (error) {
            errors.push(error);
        }
    }
    if (errors.length > 0) throw errors[0];
}

/** Ends the process even if a socket or timer is still open. node:test prints its summary on 'beforeExit'. */
function exitSoon() {
    exitTimer = setTimeout(() => {
        process.emit('beforeExit', process.exitCode ?? 0);
        setTimeout(() => process.exit(), EXIT_DELAY_MS);
    }, EXIT_DELAY_MS).unref();
}

/** Runs `setup`, the steps that it registers, and the hooks. The process then exits, unless another suite follows. */
export async function suite(title, setup) {
    clearTimeout(exitTimer);
    const registered = { steps: [], failureHooks: [], teardownHooks: [] };
    const interruption = watchForInterruption();
    await test(title, async (t) => {
        const run = (name, body) => runSubtest(t, name, (context) => Promise.race([interruption, body(context)]));
        registry = registered;
        let blocked = !await run('setup', () => setup());
        registry = null;
        let failed = blocked;
        for (const { name, body, required } of registered.steps) {
            if (blocked) {
                await t.test(name, { skip: 'not run, because an earlier step failed' });
            } else if (!await run(name, body)) {
                failed = true;
                blocked = required;
            }
        }
        if (failed) {
            process.exitCode = 1;
            await runHooks(registered.failureHooks).catch((error) => console.error(error));
        }
        await runSubtest(t, 'teardown', () => runHooks(registered.teardownHooks.toReversed(), failed));
        if (!failed && registered.steps.length === 0) throw new Error('the suite has no steps');
    });
    exitSoon();
}

/** Runs a suite on a new cluster. After a failure it prints the nodes' last log lines and keeps their folder. */
export function clusterSuite(title, options, setup) {
    return suite(title, async () => {
        const cluster = await Cluster.start(options);
        onFailure(() => cluster.describe());
        teardown((failed) => cluster.stop({ keep: failed }));
        await setup(cluster);
    });
}
