// A test machine for the packages: an overlay on a minimal Debian, entered with chroot, on the host's network. It has
// no systemd. A fake systemctl records its calls, and `startUnit` runs a unit's command as systemd would.
import { execFile, execFileSync, spawn } from 'node:child_process';
import { chmodSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export class Skip extends Error {}

/** @type {(program: string, ...args: string[]) => string} */
export function sh(program, ...args) {
    try {
        return execFileSync(program, args, { encoding: 'utf8', maxBuffer: 1 << 26, stdio: ['ignore', 'pipe', 'pipe'] });
    } catch (error) {
        // Commands in a machine write their errors to standard output, which the message would otherwise omit.
        const failure = /** @type {Error & { stdout?: string }} */ (error);
        throw new Error(`${failure.message}\n${failure.stdout ?? ''}`, { cause: error });
    }
}

/**
 * Creates the root file system of a minimal Debian 12 from the host's mirror. Throws Skip if that fails.
 * @param {string} folder
 */
export async function installDebian(folder) {
    const mirror = () => sh('apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Created-By: Packages',
        'Label: Debian', 'Component: main').split('\n')[0];
    try {
        if (!mirror()) sh('apt-get', 'update', '-qq');
        await promisify(execFile)('debootstrap', ['--variant=minbase', 'bookworm', folder, mirror()],
            { maxBuffer: 1 << 26 });
    } catch (error) {
        throw new Skip(`cannot create a Debian system to install into: ${/** @type {Error} */ (error).message.split('\n')[0]}`);
    }
}

export class Machine {
    /**
     * @param {string} folder  The folder for the machine's writable layer.
     * @param {string[]} below  The read-only layers, topmost first.
     */
    constructor(folder, below) {
        this.layer = join(folder, 'layer');
        this.root = join(folder, 'root');
        for (const name of ['layer', 'root', 'work']) mkdirSync(join(folder, name), { recursive: true });
        sh('mount', '-t', 'overlay', 'overlay', '-o',
            `lowerdir=${below.join(':')},upperdir=${this.layer},workdir=${join(folder, 'work')}`, this.root);
        sh('mount', '-t', 'proc', 'proc', this.path('/proc'));
    }

    /** @param {string} path */
    path(path) { return join(this.root, path); }
    /** @param {string} path */
    read(path) { return readFileSync(this.path(path), 'utf8'); }
    /**
     * @param {string} path
     * @param {string | Buffer} content
     */
    write(path, content) { writeFileSync(this.path(path), content); }

    /**
     * Runs a shell command in the machine as root, and returns its output.
     * @param {string} line
     */
    run(line) {
        return sh('chroot', this.root, 'env', '-i', `PATH=${PATH}`, 'DEBIAN_FRONTEND=noninteractive', 'sh', '-c',
            `exec 2>&1; ${line}`);
    }

    /** Installs a fake systemctl that only records its calls. */
    installFakeSystemd() {
        mkdirSync(this.path('/run/systemd/system'), { recursive: true });
        this.write('/usr/bin/systemctl', '#!/bin/sh\necho "$*" >>/run/asked\n');
        chmodSync(this.path('/usr/bin/systemctl'), 0o755);
        this.write('/run/asked', '');
    }

    /** Returns and clears the recorded systemctl calls, except for daemon-reload. */
    takeSystemctlCalls() {
        const lines = this.read('/run/asked').split('\n').filter((line) => line && !line.includes('daemon-reload'));
        this.write('/run/asked', '');
        return lines;
    }

    /**
     * Starts the program of a systemd unit, with the unit's user, umask and limits.
     * @param {string} file
     * @param {string} log
     */
    startUnit(file, log) {
        /** @type {Map<string, string>} */
        const unit = new Map([...this.read(file).matchAll(/^(\w+)=(.*)$/gm)].map(([, name, value]) => [name, value]));
        /** @param {string} name */
        const value = (name) => {
            const found = unit.get(name);
            if (found === undefined) throw new Error(`${file} has no ${name}`);
            return found;
        };
        // Containers may not raise every limit.
        const limits = ['NOFILE', 'RTPRIO'].filter((name) => unit.has(`Limit${name}`))
            .map((name) => `prlimit --pid $$ --${name.toLowerCase()}=${value(`Limit${name}`)} 2>/dev/null;`);
        return this.spawn(`umask ${value('UMask')}; ${limits.join(' ')} exec setpriv --reuid=${value('User')} --regid=${value('Group')} ` +
            `--init-groups --no-new-privs --inh-caps=-all --bounding-set=-all ${value('ExecStart')}`, log);
    }

    /**
     * @param {string} line
     * @param {string} log
     */
    spawn(line, log) {
        const output = openSync(log, 'a');
        return spawn('chroot', [this.root, 'env', '-i', `PATH=${PATH}`, 'sh', '-c', line],
            { stdio: ['ignore', output, output] });
    }
}
