// Installs the packages on minimal Debian systems, runs a cluster with the systemd unit's own command line, upgrades it
// under load, and removes the packages. Then runs the tarball and the container images.
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ROOT, call, check, parseOptions, run, sleep, until, within } from '../e2e/support/lib.mjs';
import { onFailure, step, suite, teardown } from '../e2e/support/suite.mjs';
import { Machine, Skip, installDebian, sh } from './machine.mjs';

const { Wallet } = createRequire(join(ROOT, 'tests/e2e/support/lib.mjs'))('ethers');
const SKIPPED = 77;
const UNIT = '/lib/systemd/system/otento.service';
const SETTINGS = '/etc/otento/otento.toml';
const CLIENTS = 6;
const options = parseOptions({});

if (process.getuid() !== 0) {
    console.log('skipped: only root can create the root file systems to install into');
    process.exit(SKIPPED);
}
// Runs the test in its own mount namespace, so that its mounts and their contents vanish when it exits.
if (!process.env.OTENTO_FOLDER) {
    const folder = mkdtempSync(join(tmpdir(), 'otento-package-'));
    const { status } = spawnSync('unshare',
        ['--mount', '--propagation', 'private', process.execPath, ...process.execArgv, ...process.argv.slice(1)],
        { stdio: 'inherit', env: { ...process.env, OTENTO_FOLDER: folder } });
    rmdirSync(folder);
    process.exit(status ?? 1);
}

const dir = process.env.OTENTO_FOLDER;
sh('mount', '-t', 'tmpfs', 'tmpfs', dir);
const net = `127.${1 + process.pid % 250}.${1 + (process.pid >> 8) % 250}`;
const running = new Set();

/** Applies [from, to] replacements to `text`, and fails if one of them does not match. */
function edit(text, ...changes) {
    for (const [from, to] of changes) {
        check(text.includes(from), `the settings have a line ${from}`);
        text = text.replace(from, to);
    }
    return text;
}

/// A machine on which the package is installed.
class Server extends Machine {
    constructor(number, below) {
        super(join(dir, `server${number}`), below);
        this.host = `${net}.${number}`;
        this.rpc = `http://${this.host}:8545`;
        this.logFile = join(dir, `server${number}.log`);
    }

    start() {
        this.process = this.startUnit(UNIT, this.logFile);
        running.add(this);
        this.ended = new Promise((done) => this.process.once('exit', (code) => { running.delete(this); done(code); }));
    }

    async stop() {
        this.process.kill('SIGTERM');
        check(await this.ended === 0, 'the node exits with code 0');
    }

    ready() { return within(5000, (signal) => fetch(`${this.rpc}/readyz`, { signal }))
        .then((answer) => answer.status === 200, () => false); }

    /** Performs the systemctl commands that the package's scripts have issued. */
    async runSystemctlCalls() {
        for (const line of this.takeSystemctlCalls()) {
            if (line.startsWith('try-restart otento.service')) {
                if (!running.has(this)) continue;
                await this.stop();
                this.start();
                await until(`${this.host} is ready`, () => this.ready());
            } else if (line.startsWith('stop otento.service')) {
                if (running.has(this)) await this.stop();
            } else {
                check(false, `the package issues no other command: systemctl ${line}`);
            }
        }
    }
}

/** Sends transactions one at a time to any available server, and records the acknowledged hashes. */
class Client {
    constructor(servers) {
        Object.assign(this, { servers, wallet: Wallet.createRandom(), hashes: [], ended: false });
    }

    async run() {
        for (let nonce = 0; !this.ended; nonce++) {
            const raw = await this.wallet.signTransaction({ chainId: 1337, type: 0, gasPrice: 0, gasLimit: 21_000,
                value: 1, nonce, to: `0x${'77'.repeat(20)}` });
            for (let turn = nonce; ; turn++) {
                try {
                    this.hashes.push(await call(this.servers[turn % this.servers.length].rpc,
                        'eth_sendRawTransaction', [raw]));
                    break;
                } catch (error) {
                    if (/already known|nonce too low/.test(error.message)) break;
                    await sleep(20);
                }
            }
        }
    }
}

/** Repacks the package with a higher version number, and returns the new file. */
function laterPackage(file) {
    const tree = join(dir, 'later');
    sh('dpkg-deb', '-R', file, tree);
    sh('sed', '-i', 's/^Version: .*/&.later/', join(tree, 'DEBIAN/control'));
    sh('dpkg-deb', '-Znone', '-b', tree, join(dir, 'later.deb'));
    return join(dir, 'later.deb');
}

const otentoFiles = (machine) => machine.run('find / -xdev -name "*otento*" -not -path "/proc/*" -not -path "/tmp/*"')
    .split('\n').filter(Boolean).sort();

/** Runs the wallet next to a node, with the configuration and the unit from its package. */
async function serveCoin(server) {
    const settings = '/etc/otento-wallet/wallet.toml';
    server.write(settings, edit(server.read(settings), ['http://127.0.0.1:8545', server.rpc],
        ['127.0.0.1:8600', `${server.host}:8600`]));
    server.run(`runuser -u otento-wallet -- otento-wallet init --config ${settings}`);
    const wallet = { process: server.startUnit('/lib/systemd/system/otento-wallet.service', join(dir, 'wallet.log')) };
    wallet.ended = new Promise((done) => wallet.process.once('exit', done));
    running.add(wallet);
    const { coin } = await until('the wallet serves',
        () => fetch(`http://${server.host}:8600/api/start`).then((answer) => answer.json()));
    check(coin.name === 'Sun' && coin.places === 2, `the coin matches the configuration: ${JSON.stringify(coin)}`);
    wallet.process.kill('SIGTERM');
    check(await wallet.ended === 0, 'the wallet exits with code 0');
    running.delete(wallet);
}

/** Registers the steps that install, run, upgrade and remove the Debian packages. */
function registerPackageSteps(base, packages) {
    let file, first;
    step('the packages install, start nothing, and protect their files', () => {
        const found = readdirSync(packages).filter((name) => name.endsWith('.deb')).sort();
        check(found.length === 2 && found[0].startsWith('otento-wallet_'), `there are two packages: ${found}`);
        file = join(packages, found[1]);
        first = new Machine(join(dir, 'installed'), [base]);
        first.installFakeSystemd();
        copyFileSync(file, first.path('/tmp/otento.deb'));
        copyFileSync(join(packages, found[0]), first.path('/tmp/wallet.deb'));
        first.run('apt-get update -qq && apt-get install -qq -y --no-install-recommends /tmp/otento.deb /tmp/wallet.deb');
        check(first.takeSystemctlCalls().length === 0, 'an installation starts nothing');
        check(/^Commit: /m.test(first.run('otento version')), 'the program runs');
        check(first.run('stat -c "%U %a" /etc/otento /var/lib/otento') === 'root 750\notento 750\n',
            'other users cannot read the configuration or the chain');
        check(first.run('stat -c "%U %a" /etc/otento-wallet /var/lib/otento-wallet') === 'root 750\notento-wallet 700\n', 'other users cannot read the wallet keys');
    });

    let servers, clients;
    step("three machines bootstrap a cluster with the unit's command line", async () => {
        servers = [1, 2, 3].map((number) => new Server(number, [first.layer, base]));
        clients = Array.from({ length: CLIENTS }, () => new Client(servers));
        const genesis = first.run(`otento genesis --fund ${clients.map((client) => client.wallet.address)}`);
        const names = servers.map((server) => `"${server.host}:30303"`).join(', ');
        for (const server of servers) {
            server.write('/etc/otento/genesis.json', genesis);
            server.write(SETTINGS, edit(server.read(SETTINGS), ['bootstrap-expect = 1', 'bootstrap-expect = 3'],
                ['#join = ["node-1.example:30303", "node-2.example:30303", "node-3.example:30303"]',
                    `join = [${names}]`],
                ['#advertise = "node-1.example"', `advertise = "${server.host}"`],
                ['port = 30303', `port = 30303\nlisten.addr = "${server.host}"`],
                    ['addr = "127.0.0.1"', `addr = "${server.host}"`]));
            server.start();
        }
        await until('all three nodes are ready',
            async () => (await Promise.all(servers.map((server) => server.ready()))).every(Boolean));
        check(/^ready: in sync$/m.test(servers[0].run('otento status /var/lib/otento')),
            'otento status reports that the node is ready');
        check(servers[0].run('otento attach --exec raft.cluster.length /var/lib/otento').trim() === '3',
            'the console finds three members');
    });

    step('the wallet runs from its own package', async () => {
        await serveCoin(servers[2]);
    });

    step('a rolling upgrade under load loses no transaction', async () => {
        const sending = clients.map((client) => client.run());
        const acknowledged = () => clients.flatMap((client) => client.hashes);
        const later = laterPackage(file);
        for (const server of servers) {
            const before = acknowledged().length;
            await until('transactions are being accepted', () => acknowledged().length > before + 20 * CLIENTS);
            copyFileSync(later, server.path('/tmp/later.deb'));
            const pid = server.process.pid;
            server.run('dpkg -i /tmp/later.deb');
            await server.runSystemctlCalls();
            check(server.process.pid !== pid, 'the upgrade has restarted the node');
        }
        for (const client of clients) client.ended = true;
        await Promise.all(sending);
        for (const server of servers) {
            await Promise.all(acknowledged().map(async (hash) => {
                const receipt = await until(`${hash} is mined`,
                    () => call(server.rpc, 'eth_getTransactionReceipt', [hash]));
                check(receipt.status === '0x1', `${hash} has succeeded`);
            }));
        }
        console.log(`${acknowledged().length} transactions were acknowledged`);
    });

    let gone, stopped;
    step('an upgrade does not start a stopped node', async () => {
        [gone, stopped] = servers;
        await stopped.stop();
        stopped.run('dpkg -i /tmp/later.deb');
        await stopped.runSystemctlCalls();
        check(!running.has(stopped), 'an upgrade starts no node that was stopped');
    });

    step('removing and purging the packages leaves only the chain and the keys', async () => {
        gone.run('apt-get remove -qq -y otento');
        await gone.runSystemctlCalls();
        check(!running.has(gone), 'removing the package stops the node');
        check(gone.read(SETTINGS).includes(gone.host), 'the configuration is kept');
        gone.run('apt-get purge -qq -y otento otento-wallet');
        check(otentoFiles(gone).join() === '/var/lib/otento,/var/lib/otento-wallet',
            `only the chain and the keys remain: ${otentoFiles(gone)}`);
        check(gone.run('ls /var/lib/otento/geth').includes('chaindata'), 'the chain database is kept');
        await servers[2].stop();
    });
}

async function unpackAnywhere(base, packages) {
    const machine = new Machine(join(dir, 'bare'), [base]);
    const folder = '/srv/a folder';
    mkdirSync(machine.path(folder), { recursive: true });
    const file = readdirSync(packages).find((name) => name.endsWith('.tar.gz'));
    sh('tar', '-C', machine.path(folder), '-xzf', join(packages, file));
    const bin = `'${folder}/${file.replace('.tar.gz', '')}/bin`;
    check(/^Commit: /m.test(machine.run(`${bin}/otento' version`)), 'the node runs where it was unpacked');
    check(machine.run(`${bin}/otento' attach --help`).startsWith('usage: otento attach'),
        'the node finds its console program');
}

/**
 * Emulates `docker build` for the instructions that the container files use, and returns the machine and image
 * settings.
 */
async function buildImage(base, packages, name) {
    const machine = new Machine(join(dir, name), [base]);
    const image = { USER: 'root', ENTRYPOINT: [] };
    const text = readFileSync(join(ROOT, 'deploy/container', name), 'utf8').replace(/^#.*\n/gm, '').replace(/\\\n/g, '');
    for (const [, instruction, rest] of text.matchAll(/^([A-Z]+) (.*)$/gm)) {
        if (instruction === 'RUN') {
            machine.run(rest);
        } else if (instruction === 'COPY') {
            const [pattern, target] = rest.split(' ');
            sh('sh', '-c', `cp "$1"/${pattern} "$2"`, 'cp', packages, machine.path(target));
        } else if (instruction === 'ENTRYPOINT') {
            image.ENTRYPOINT = JSON.parse(rest);
        } else if (instruction === 'USER') {
            image.USER = rest;
        } else {
            check(['FROM', 'VOLUME', 'EXPOSE'].includes(instruction),
                `this test supports the instruction ${instruction}`);
        }
    }
    return { machine, image };
}

async function serveImages(base, packages) {
    const { machine, image } = await buildImage(base, packages, 'Containerfile');
    machine.write('/etc/otento/genesis.json', machine.run('otento genesis'));
    const host = `${net}.9`;
    const node = { process: machine.spawn(`exec setpriv --reuid=${image.USER} --regid=${image.USER} --clear-groups ${image.ENTRYPOINT.join(' ')} ` +
        `--http.addr ${host} --listen.addr ${host}`, join(dir, 'image.log')) };
    running.add(node);
    const ended = new Promise((done) => node.process.once('exit', done));
    await until('the node of the image is ready',
        () => fetch(`http://${host}:8545/readyz`).then((answer) => answer.status === 200));
    node.process.kill('SIGTERM');
    check(await ended === 0, 'the node exits with code 0 on SIGTERM');
    running.delete(node);
    const wallet = await buildImage(base, packages, 'Containerfile.wallet');
    const [program] = wallet.image.ENTRYPOINT;
    check(wallet.machine.run(`runuser -u ${wallet.image.USER} -- ${program} --version`).startsWith('Otento'),
        'the wallet image runs the wallet program');
}

const base = join(dir, 'debian');
const packages = join(dir, 'packages');
const packing = run(join(ROOT, 'scripts/package'), ['--from', dirname(dirname(options.otento)), '--out', packages],
    { timeout: 0, env: { ...process.env, DPKG_DEB_COMPRESSOR_LEVEL: '1' } });
try {
    await installDebian(base).finally(() => packing);
} catch (error) {
    if (!(error instanceof Skip)) throw error;
    console.log(`skipped: ${error.message}`);
    process.exit(SKIPPED);
}

await suite('the Debian packages, the tarball and the container images', () => {
    onFailure(() => {
        for (const name of readdirSync(dir).filter((file) => file.endsWith('.log'))) {
            console.error(`\n${name}:\n${readFileSync(join(dir, name), 'utf8').split('\n').slice(-12).join('\n')}`);
        }
    });
    teardown(async () => {
        for (const node of running) node.process.kill('SIGKILL');
        await Promise.all([...running].map((node) => node.ended));
    });

    step('the packages are built', async () => {
        const { code: packed, stderr } = await packing;
        check(packed === 0, `scripts/package succeeds: ${stderr}`);
    });
    registerPackageSteps(base, packages);
    step('the tarball runs from any folder', () => unpackAnywhere(base, packages));
    step('the container images run a node and the wallet program', () => serveImages(base, packages));
});
