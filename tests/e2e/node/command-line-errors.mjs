// Checks that each common command-line mistake ends the program with one line that names the cause and the remedy.
import { spawn } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check, freePorts, parseOptions, run, until } from '../support/lib.mjs';
import { independentStep, step, suite, teardown } from '../support/suite.mjs';

const options = parseOptions({});
const dir = mkdtempSync(join(tmpdir(), 'otento-mistakes-'));
const [port, nobody] = await freePorts(2);
const otento = (...words) => run(options.otento, words, { cwd: dir, timeout: 20_000 });
const NODE = ['--listen.addr', '127.0.0.1', '--port', '0', '--raftport', '0', '--bootstrap-expect', '1'];
const start = (datadir, ...flags) => ['--datadir', datadir, ...NODE, ...flags];

/** @type {[string, string[], RegExp, RegExp][]} Mistake, arguments, expected cause and remedy. */
const MISTAKES = [
    ['a misspelt subcommand', ['nit', 'genesis.json'], /unknown subcommand "nit"/, /did you mean init\?/],
    ['an unknown flag', ['--datadirr', 'new'], /unknown flag --datadirr/, /did you mean --datadir\?/],
    ['an invalid port', start('chain', '--http.port', '99999'), /"99999" for --http.port/, /must be a number from 0 to 65535/],
    ['a boolean flag with a separate value', start('chain', '--http', 'true'), /unexpected argument "true"/, /--flag=true/],
    ['no data directory', ['init', 'genesis.json'], /no data directory/, /--datadir DIR/],
    ['a wrong path', ['--datadir', 'nowhere', 'export', 'x.rlp'], /data directory nowhere does not exist/, /check --datadir/],
    ['a file as data directory', start('genesis.json'), /genesis\.json is a file/, /--datadir must name a directory \[DATADIR_UNUSABLE\]$/],
    ['a start without init', start('new'), /new has no chain/, /run 'otento --datadir new init GENESIS\.json' first/],
    ['init without its file', ['--datadir', 'new', 'init'], /missing argument GENESIS\.json/, /usage: otento init --datadir DIR GENESIS\.json/],
    ['a missing genesis file', ['--datadir', 'new', 'init', 'nothing.json'], /genesis file nothing\.json does not exist/, /'otento genesis' prints one/],
    ['a missing file for --genesis', start('new', '--genesis', 'nothing.json'), /genesis file nothing\.json does not exist/, /'otento genesis'/],
    ['a truncated genesis file', ['--datadir', 'new', 'init', 'cut.json'], /cut\.json: line 2, column 1: the text ends here/, /expected a name/],
    ['the genesis of another chain', ['--datadir', 'chain', 'init', 'other.json'], /belongs to a different chain/, /use the matching genesis file or a new data directory/],
    ['two nodes on one folder', start('running'), /running is in use by another process/, /stop the node that runs on it first \[DATADIR_IN_USE\]$/],
    ['a busy port of JSON-RPC', start('chain', '--http', '--http.port', String(port)), /address already in use/, /another port with --http\.port \[PORT_UNAVAILABLE\]$/],
    ['a busy port of the cluster', start('fresh', '--port', String(port)), /address already in use/, /choose other ports with --port and --raftport \[PORT_UNAVAILABLE\]$/],
    ['a missing password file', start('chain', '--unlock', '0', '--password', 'nothing'), /nothing: cannot open/, /--password names a file/],
    ['accounts without passwords', start('chain', '--unlock', '0'), /the node does not prompt for passwords at startup/, /--unlock needs --password FILE/],
    ['a member without its port', start('fresh', '--join', 'node-1'), /--join node-1/, /expected HOST:PORT/],
    ['an unknown configuration key', start('chain', '--config', 'typo.toml'), /typo\.toml: unknown key raftprot/, /did you mean raftport\?/],
    ['a truncated node key', start('chain', '--nodekeyhex', '12ab'), /node key/, /expected 64 hexadecimal digits/],
    ['status of a stopped node', ['status', 'chain'], /no node is running on this data directory/, /--ipcpath/],
    ['status at a wrong port', ['status', `127.0.0.1:${nobody}`], /cannot connect; check that a node is running/, /--http\.port/],
    ['status of a node without the otento API', ['status', `127.0.0.1:${port}`], /otento_status does not exist/, /--http\.api/],
    ['no chain file to import', ['--datadir', 'fresh', 'import', 'genesis.json'], /is not an RLP-encoded block/, /import again to continue/],
    ['a subcommand of geth', ['console'], /not supported/, /run 'otento attach' in another terminal/],
    ['an incomplete subcommand', ['account'], /needs a subcommand/, /account new, account list/],
];
/** A mistake that only a user other than root can make. */
const DENIED = ['a folder of another user', start('theirs'), /theirs belongs to user \S+, and user \S+ may not write there/, /chown -R \S+ theirs/];

async function checkMistake([what, words, cause, remedy], wrap = []) {
    const [program, ...first] = [...wrap, options.otento];
    const { code, stderr } = await run(program, [...first, ...words], { cwd: dir, timeout: 20_000 });
    const said = stderr.split('\n').filter((line) => line && !/^\d{4}-\d\d-\d\dT\S+ (info|warning|error) /.test(line));
    check(code === 1 || code === 2, `${what}: the program exits with an error; code ${code}: ${stderr}`);
    check(said.length === 1 && said[0].startsWith('error: '),
        `${what}: the error is one line: ${JSON.stringify(said)}`);
    check(cause.test(said[0]) && remedy.test(said[0]), `${what}: ${said[0]} matches ${cause} and ${remedy}`);
}

let node;
await suite('command-line mistakes', async () => {
    teardown(async () => {
        if (node && node.exitCode === null && node.signalCode === null) {
            const ended = new Promise((done) => node.once('exit', done));
            node.kill('SIGKILL');
            await ended;
        }
        rmSync(dir, { recursive: true, force: true });
    });
    const genesis = (await otento('genesis')).stdout;
    writeFileSync(join(dir, 'genesis.json'), genesis);
    writeFileSync(join(dir, 'other.json'), genesis.replace('0xb2d05e00', '0xb2d05e01'));
    writeFileSync(join(dir, 'cut.json'), '{\n');
    writeFileSync(join(dir, 'typo.toml'), 'raftprot = 1\n');
    for (const folder of ['chain', 'fresh', 'running', 'theirs']) {
        check((await otento('--datadir', folder, 'init', 'genesis.json')).code === 0, `init ${folder}`);
    }
    node = spawn(options.otento, start('running', '--http', '--http.port', String(port)),
        { cwd: dir, stdio: 'ignore' });
    await until('a node runs', () => fetch(`http://127.0.0.1:${port}/readyz`).then((answer) => answer.status === 200));

    for (const mistake of MISTAKES) independentStep(`the error explains ${mistake[0]}`, () => checkMistake(mistake));
    if (process.getuid() === 0) {
        independentStep(`the error explains ${DENIED[0]}`, async () => {
            chmodSync(dir, 0o755);
            await checkMistake(DENIED, ['setpriv', '--reuid=65534', '--clear-groups']);
        });
    }

    step('`enode` prints the URL of a running node', async () => {
        const { stdout } = await otento('enode', '--datadir', 'running', '--advertise', 'node-1', '--port', '30303');
        const [, id] = /^enode:\/\/([0-9a-f]{128})@node-1:30303\?discport=0&raftport=50400\n$/.exec(stdout) ?? [];
        check(id && readFileSync(join(dir, 'running/static-nodes.json'), 'utf8').includes(id),
            `the running node's enode: ${stdout}`);
    });
});
