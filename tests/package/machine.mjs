// A machine for the tests of the package: a bare Debian with a layer of its own on top, in which commands run, and a unit as
// systemd would run it. There is no systemd: a stand-in writes down what packages ask of it. The network is this machine's.
import { execFile, execFileSync, spawn } from 'node:child_process';
import { chmodSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export class Skip extends Error {}

/** @type {(program: string, ...words: string[]) => string} */
export function sh(program, ...words) {
    try {
        return execFileSync(program, words, { encoding: 'utf8', maxBuffer: 1 << 26, stdio: ['ignore', 'pipe', 'pipe'] });
    } catch (error) {
        // Commands in a machine write their errors to standard output, which the message would otherwise omit.
        const failure = /** @type {Error & { stdout?: string }} */ (error);
        throw new Error(`${failure.message}\n${failure.stdout ?? ''}`, { cause: error });
    }
}

/**
 * Makes the root folder of a bare Debian 12, from the mirror that this machine uses.
 * @param {string} folder
 */
export async function installDebian(folder) {
    const mirror = () => sh('apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Created-By: Packages', 'Label: Debian', 'Component: main').split('\n')[0];
    try {
        if (!mirror()) sh('apt-get', 'update', '-qq');
        await promisify(execFile)('debootstrap', ['--variant=minbase', 'bookworm', folder, mirror()], { maxBuffer: 1 << 26 });
    } catch (error) {
        throw new Skip(`no Debian to install into: ${/** @type {Error} */ (error).message.split('\n')[0]}`);
    }
}

export class Machine {
    /**
     * @param {string} folder  For its layer.
     * @param {string[]} below  The root folders it consists of, the uppermost first.
     */
    constructor(folder, below) {
        this.layer = join(folder, 'layer');
        this.root = join(folder, 'root');
        for (const name of ['layer', 'root', 'work']) mkdirSync(join(folder, name), { recursive: true });
        sh('mount', '-t', 'overlay', 'overlay', '-o', `lowerdir=${below.join(':')},upperdir=${this.layer},workdir=${join(folder, 'work')}`, this.root);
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
     * Runs a line of shell in it, as root.
     * @param {string} line
     */
    run(line) {
        return sh('chroot', this.root, 'env', '-i', `PATH=${PATH}`, 'DEBIAN_FRONTEND=noninteractive', 'sh', '-c', `exec 2>&1; ${line}`);
    }

    /** From now on packages find a systemd, which does nothing. */
    pretendSystemd() {
        mkdirSync(this.path('/run/systemd/system'), { recursive: true });
        this.write('/usr/bin/systemctl', '#!/bin/sh\necho "$*" >>/run/asked\n');
        chmodSync(this.path('/usr/bin/systemctl'), 0o755);
        this.write('/run/asked', '');
    }

    /** What packages have asked of it since the last look, but for reading units anew. */
    asked() {
        const lines = this.read('/run/asked').split('\n').filter((line) => line && !line.includes('daemon-reload'));
        this.write('/run/asked', '');
        return lines;
    }

    /**
     * Starts a program as a unit says.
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
        const limits = ['NOFILE', 'RTPRIO'].filter((name) => unit.has(`Limit${name}`)).map((name) => `prlimit --pid $$ --${name.toLowerCase()}=${value(`Limit${name}`)} 2>/dev/null;`);
        return this.spawn(`umask ${value('UMask')}; ${limits.join(' ')} exec setpriv --reuid=${value('User')} --regid=${value('Group')} ` +
            `--init-groups --no-new-privs --inh-caps=-all --bounding-set=-all ${value('ExecStart')}`, log);
    }

    /**
     * @param {string} line
     * @param {string} log
     */
    spawn(line, log) {
        const output = openSync(log, 'a');
        return spawn('chroot', [this.root, 'env', '-i', `PATH=${PATH}`, 'sh', '-c', line], { stdio: ['ignore', output, output] });
    }
}
