// Follows the AWS manual's commands on an emulator, with a model of ECS, real nodes and a client that keeps paying.
//
//   --scenarios NAME,…   runs the named SCENARIOS, each in a new account; "all" runs every one
//   --seeds 1-50         runs a random sequence of --events events for each seed instead
//
// A run mostly waits, so start several with different scenarios or seeds at once.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Account, TEMPLATE, manual } from '../support/aws/account.mjs';
import { Operations } from '../support/aws/operations.mjs';
import { ROOT, TEST_DATA, call, check, freePorts, parseOptions, random, removeFolder, until } from '../support/lib.mjs';
import { QuorumSource, blockObject, loadBlocks } from '../support/migration/quorum-source.mjs';
import { onFailure, step, suite, teardown } from '../support/suite.mjs';
import { logInAs } from '../support/wallet/wallet.mjs';

const options = parseOptions({ scenarios: 'disasters', seeds: '', events: 4 });

/** Starts a demo wallet behind the load balancer, and returns a function that makes one payment and checks all earlier ones. */
async function startWallet(account, children) {
    const [port] = await freePorts(1);
    const [program, url] = [join(account.programs, 'otento-wallet'), `http://127.0.0.1:${port}`];
    const flags = ['--demo', '--dir', join(account.dir, 'wallet'), '--nodes', account.balancer.url];
    await account.shell(`otento-wallet init ${flags.join(' ')}`);
    const log = openSync(join(account.dir, 'wallet.log'), 'a');
    children.push(spawn(program, ['serve', ...flags, '--listen', `127.0.0.1:${port}`], { stdio: ['ignore', log, log], env: account.cloud.env }));
    const { people } = await until('the wallet serves', async () => (await fetch(`${url}/api/start`)).json());
    const [admin, payer, payee] = await Promise.all([people[0], ...people.slice(-2)].map((user) => logInAs(url, user)));
    const before = await payee.balance();
    let payments = 0;
    return async () => {
        assert.equal((await payer.settle(payee, '1', `payment-${++payments}`)).state, 'done');
        await until('the payee has each payment once', async () => await payee.balance() === before + payments);
        await until('the audit agrees', async () => (await admin.get('/api/audit')).agrees);
    };
}

/** Each scenario registers its steps. */
const SCENARIOS = {
    disasters({ account, operations, children }) {
        step('the first deployment creates a closed cluster with a generated token', async () => {
            await operations.create();
            assert.deepEqual(await operations.warnings(), []);
            const token = await account.readSecret(account.names.Token);
            const { Environment } = await account.cloud.aws('lambda', 'get-function-configuration', '--function-name', account.names.Function);
            assert.ok(token.length >= 32 && !JSON.stringify(Environment).includes(token));
        });
        step("the stop event matches the template's rule", async () => {
            const { EventPattern } = await account.cloud.json('events', 'AWSEvents.DescribeRule', { Name: account.names.StopRule });
            const event = { id: '1', account: '000000000000', region: 'us-east-1', time: '2026-01-01T00:00:00Z',
                ...account.stopEvent({ ...account.ecs.tasks[0], stoppedAt: 0 }) };
            const { Result } = await account.cloud.json('events', 'AWSEvents.TestEventPattern', { EventPattern, Event: JSON.stringify(event) });
            assert.equal(Result, true, EventPattern);
        });
        step('a healthy stack rejects a restore and a recovery', () => operations.rejectNeedlessRequests());
        step('the same command again changes nothing', () => operations.repeatCreation());
        step("the join token is rotated, and the new tasks start from the archive's snapshot", async () => {
            await operations.snapshotted();
            await operations.rotateToken();
            // A task falls back to a member's state if, for example, the member that it asks is just leaving.
            assert.ok(account.ecs.running().some((task) => /started from the archive's snapshot/.test(account.ecs.logOf(task))));
        });
        step('a survivor outlives two hours without a majority, and the ledger continues', () => operations.loseMajority());
        step('after the loss of all tasks, the waiting tasks restore in place for hours, and the wallet repeats a lost payment', async () => {
            const pay = await startWallet(account, children);
            await pay();
            await operations.payer.progress();  // The archive then has the wallet's payment too.
            let before;
            const restored = await operations.loseAllTasks({ slow: true, unarchived: async () => {
                before = Number(await call(account.balancer.url, 'eth_blockNumber'));
                await pay();
            } });
            assert.ok(operations.allLogged(/starting from the verified snapshot/));
            assert.ok(restored <= before, 'the archive lacked the second payment');
            await pay();
        });
        step('the stack is deleted and keeps its archive', () => operations.delete());
    },

    upgrades({ account, operations }) {
        step('a creation with a broken Lambda package is rolled back before any task starts', async () => {
            await account.shell(`printf '#!/bin/sh\\nexit 1\\n' > bootstrap; chmod +x bootstrap
                cmake -E tar cf broken.zip --format=zip bootstrap; aws s3 cp broken.zip s3://$FILES/otento-fleet.zip`);
            assert.notEqual((await account.tryShell(manual('deploy-on-aws', 'Create the cluster'))).code, 0);
            const events = await account.cloud.query('cloudformation', 'DescribeStackEvents', { StackName: 'ledger' });
            assert.match(events, /function does not run/);
            assert.match(events, /ROLLBACK_COMPLETE/);
            assert.doesNotMatch(events, /AWS::ECS::Service/);
            await account.shell(manual('operate-on-aws', 'Delete the stacks'));
            await operations.upload();
        });
        step('the first deployment', () => operations.create());
        step('an upgrade replaces every task', () => operations.upgrade());
        step('an image that exits is rolled back', () => operations.upgradeToBrokenImage(false));
        step('an image that never becomes healthy is rolled back', () => operations.upgradeToBrokenImage(true));
        step('node flags reach the nodes', async () => {
            await operations.rotateToken('"NodeFlags=--identity acme"');
            assert.match(await call(account.balancer.url, 'web3_clientVersion'), /acme/);
        });
        step('HTTPS uses a name that the certificate covers', async () => {
            await operations.deploy('Certificate=arn:aws:acm:us-east-1:000000000000:certificate/ledger');
            assert.match((await operations.warnings()).join('\n'), /Set Domain/);
            await operations.deploy('Domain=ledger.example.com');
            assert.deepEqual([account.outputs.Endpoint, await operations.warnings()], ['https://ledger.example.com:8545', []]);
        });
        step('the cluster grows to five nodes', () => operations.scale(5));
        step('five nodes are upgraded', () => operations.upgrade());
        step('the cluster shrinks to three nodes', () => operations.scale(3));
    },

    sizes({ account, operations }) {
        // The emulator's S3 needs minutes to serve every small block file to seven tasks that rebuild their history at once.
        delete account.ecs.env.OTENTO_SNAPSHOT_BYTES;
        step('the first deployment', () => operations.create());
        for (const nodes of [1, 2, 9, 4, 3]) {
            step(`the cluster changes to ${nodes} nodes`, () => operations.scale(nodes));
            step(`${nodes} nodes are upgraded`, () => operations.upgrade());
            if (nodes > 2) step(`${nodes} nodes keep the archive current`, () => operations.archived());
        }
    },

    outages({ operations }) {
        step('the first deployment', () => operations.create());
        step('a zone is lost and returns', () => operations.loseZone());
        step('a zone is lost again', () => operations.loseZone());
        step('S3 is unavailable, and the tasks report the lag', () => operations.loseS3());
        step('new tasks write the archive without EventBridge', () => operations.loseEventBridge());
        step('the archive is restored if the survivor is behind it', async () => {
            assert.equal(await operations.loseMajority({ behind: true }), 'restored');
        });
        step('a new stack continues the archive of a deleted one', async () => operations.createFromArchive(await operations.delete()));
    },

    stops({ operations }) {
        step('the first deployment', () => operations.create());
        step('all tasks are stopped at once', () => operations.stopAllTasks(false));
        step('all tasks are lost while their successors are joining', () => operations.stopAllTasks(true));
    },

    recovery({ operations }) {
        step('the first deployment', () => operations.create());
        step('a recovery succeeds although its node takes long to start', async () => {
            assert.equal(await operations.loseMajority({ slow: true }), 'recovered');
        });
    },

    forks({ account, operations }) {
        const hasOsaka = async () => {
            for (const task of account.ecs.running()) {
                // Osaka adds the instruction CLZ. This program returns the number of leading zero bits of 1.
                assert.equal(Number(await call(account.urlOf(task), 'eth_call', [{ data: '0x60011e5f5260205ff3' }, 'latest'])), 255);
            }
        };
        step('a ledger starts under Prague', async () => {
            await account.shell(`sed 's/"freeGas"/"fork": "prague", &/' genesis.json | aws s3 cp - s3://$FILES/genesis.json`);
            await operations.create();
            await assert.rejects(hasOsaka(), /opcode/);
        });
        step('a fork is scheduled and cancelled', async () => {
            await operations.fork('schedule', '--fork osaka --at 2099-01-01T00:00:00Z --confirm');
            assert.match(await operations.fork('status'), /osaka/i);
            await operations.fork('cancel');
            assert.doesNotMatch(await operations.fork('status'), /2099/);
        });
        step('a fork takes effect on every task', async () => {
            await operations.fork('schedule', '--fork osaka --now --confirm');
            await until('every task runs Osaka', () => hasOsaka().then(() => true));
        });
        step('new tasks keep the fork, although the genesis file lacks it', async () => {
            await operations.upgrade();
            await hasOsaka();
        });
        step('a restore keeps the fork', async () => {
            await operations.loseAllTasks();
            await hasOsaka();
        });
    },

    goquorum({ account, operations }) {
        step('a new stack starts from the archive of a GoQuorum chain', async () => {
            const chain = join(TEST_DATA, 'quorum24-chain-a');
            const blocks = loadBlocks(join(chain, 'chain.rlp.gz'));
            const source = new QuorumSource(blocks);
            await source.listen();
            await account.shell(`aws s3 mb s3://imported; aws s3 rm s3://$FILES/genesis.json
                otento archive --once --from ${source.url} --genesis ${chain}/genesis.json --to s3://imported/ledger`);
            await source.down();
            operations.payer.chainId = JSON.parse(readFileSync(join(chain, 'genesis.json'))).config.chainId;
            await operations.createFromArchive('imported');
            const { number, hash } = blockObject(blocks.at(-1));
            assert.equal((await call(account.balancer.url, 'eth_getBlockByNumber', [number, false])).hash, hash);
        });
        step("a genesis file with another chain ID does not change the ledger's", async () => {
            const bucket = await operations.delete();
            await account.shell('otento genesis --chainid 999 > other.json; aws s3 cp other.json s3://$FILES/genesis.json');
            await operations.createFromArchive(bucket);
            assert.equal(Number(await call(account.balancer.url, 'eth_chainId')), operations.payer.chainId);
            assert.match((await operations.warnings()).join('\n'), /has the chain ID 999/);
        });
        step('a wrong RestoreBlock is reported, and the operator then restores the archive', async () => {
            await operations.createWithWrongBlock(await operations.delete());
        });
    },

    // The image stands for release ec390ea in what the template can notice: it has no `health` and ignores the new variables.
    ec390ea({ account, operations }) {
        let before;
        step("a stack is created from that release's template", async () => {
            operations.addImage('old', '[ "$1" = task ] || exit 2; unset OTENTO_CONTROL OTENTO_SERVICE OTENTO_TOKEN_SECRET\n'
                + `exec ${account.programs}/otento-fleet "$@"`);
            account.useTemplate(join(ROOT, 'tests/e2e/aws/template-ec390ea.yaml'));
            await account.shell(`aws cloudformation deploy --stack-name ledger --template-file deploy/aws/template.yaml \\
                --capabilities CAPABILITY_IAM --parameter-overrides Vpc=$VPC Subnets=$SUBNETS BalancerSubnets=$SUBNETS \\
                ClientRange=10.0.0.0/8 Image=$REGISTRY/otento:old Files=$FILES JoinToken=any-long-secret-of-this-test`);
            operations.payer.start();
            await operations.settle({ explain: false });
            before = account.names;
        });
        step('it updates to the new template with its old image, and keeps its resources', async () => {
            account.useTemplate(TEMPLATE);
            await operations.upgrade('old', { explain: false });
            assert.deepEqual(Object.keys(before).filter((name) => before[name] !== account.names[name]), ['Task']);
        });
        step('it upgrades, and warns about its old parameter values', async () => {
            await operations.upgrade();
            assert.match((await operations.warnings()).join('\n'), /ClientRange[^]*JoinToken/);
        });
        step('it changes to a generated token and closed access', async () => {
            await operations.rotateToken('JoinToken= ClientRange=');
            assert.deepEqual(await operations.warnings(), []);
        });
    },

    acceptance({ account }) {
        step('the acceptance script passes', async () => {
            account.stack = 'otento-acceptance';
            const output = await account.shell(manual('deploy-on-aws', 'Test your account'),
                { ENDPOINT: account.balancer.url, CLIENT_RANGE: '10.0.1.5/32' });
            assert.match(output, /20 transactions are confirmed[^]*The acceptance test passed/);
        });
    },
};

function randomSequence({ operations }) {
    step('the first deployment', () => operations.create());
    for (let event = 1; event <= options.events; event++) step(`random event ${event}`, () => operations.randomEvent());
    step('the stack is deleted', () => operations.delete());
}

function runScenario(title, seed, scenario) {
    return suite(`operations on AWS: ${title}`, async () => {
        // The scheduler has its own generator, so that its timing does not change the sequence of events.
        const account = await Account.start({ otento: options.otento, random: random(seed + 1) });
        const operations = new Operations(account, random(seed));
        const children = [];
        onFailure(() => account.describe());
        teardown(async (failed) => {
            for (const child of children) child.kill('SIGKILL');
            account.close();
            await operations.payer.stop();
            if (failed) console.error(`kept ${account.dir}`);
            else removeFolder(account.dir);
        });
        await account.prepare();
        await operations.upload();
        scenario({ account, operations, children });
    });
}

if (options.seeds) {
    const [first, last = first] = options.seeds.split('-').map(Number);
    check(Number.isInteger(first) && last >= first, '--seeds is a number or a range such as 1-50');
    for (let seed = first; seed <= last; seed++) await runScenario(`seed ${seed}`, seed, randomSequence);
} else {
    for (const name of options.scenarios === 'all' ? Object.keys(SCENARIOS) : options.scenarios.split(',')) {
        check(name in SCENARIOS, `${name} is one of the scenarios ${Object.keys(SCENARIOS).join(', ')}`);
        await runScenario(name, 1, SCENARIOS[name]);
    }
}
