// Runs one etcd server, or a cluster of them, on loopback.
import { spawn } from 'node:child_process';
import { openSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, until } from '../lib.mjs';

export class Etcd {
    static async start(dir, count = 1, more = []) {
        const etcd = new Etcd();
        const ports = await freePorts(2 * count);
        etcd.clients = ports.slice(0, count).map((port) => `127.0.0.1:${port}`);
        const peers = ports.slice(count).map((port) => `http://127.0.0.1:${port}`);
        const cluster = peers.map((url, i) => `e${i}=${url}`).join(',');
        etcd.args = peers.map((url, i) => ['--name', `e${i}`, '--data-dir', join(dir, `etcd${i}`),
            '--listen-client-urls', `http://${etcd.clients[i]}`,
            '--advertise-client-urls', `http://${etcd.clients[i]}`, '--listen-peer-urls', url,
                '--initial-advertise-peer-urls', url, '--initial-cluster', cluster, ...more]);
        etcd.log = openSync(join(dir, 'etcd.log'), 'a');
        etcd.servers = etcd.args.map(() => null);
        etcd.args.forEach((_, i) => etcd.serve(i));
        await until('etcd is running', async () => (await etcd.ask(0, '/v3/kv/range', { key: 'eA==' })).header);
        return etcd;
    }

    serve(i) { this.servers[i] = spawn('etcd', this.args[i], { stdio: ['ignore', this.log, this.log] }); }
    kill(i) { this.servers[i].kill('SIGKILL'); }
    pause() { for (const server of this.servers) server.kill('SIGSTOP'); }
    resume() { for (const server of this.servers) server.kill('SIGCONT'); }
    end() { for (const server of this.servers) server.kill('SIGKILL'); }

    async ask(i, path, body) {
        return (await fetch(`http://${this.clients[i]}${path}`,
            { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(3000) })).json();
    }
    /** Returns the index of the leading server, or -1 if there is none. */
    async leader() {
        const all = await Promise.all(this.clients.map((_, i) =>
            this.ask(i, '/v3/maintenance/status', {}).catch(() => null)));
        return all.findIndex((one) => one && one.leader === one.header.member_id);
    }
    /** Enables authentication, with a user "ledger" that can read and write the keys below /ledger/. */
    async enableAuth(password) {
        for (const name of ['root', 'ledger']) {
            await this.ask(0, '/v3/auth/user/add', { name, password });
            await this.ask(0, '/v3/auth/role/add', { name });
            await this.ask(0, '/v3/auth/user/grant', { user: name, role: name });
        }
        const key = Buffer.from('/ledger/').toString('base64');
        await this.ask(0, '/v3/auth/role/grant', { name: 'ledger',
            perm: { permType: 'READWRITE', key, range_end: Buffer.from('/ledger0').toString('base64') } });
        await this.ask(0, '/v3/auth/enable', {});
    }
    /** Restarts the only server with TLS, and makes it require client certificates. */
    async enableTls(path) {
        this.servers[0].kill('SIGTERM');
        await new Promise((done) => { this.servers[0].once('exit', done); });
        this.args[0] = [...this.args[0].map((word) =>
            word === `http://${this.clients[0]}` ? `https://${this.clients[0]}` : word),
            '--cert-file', path('server.pem'), '--key-file', path('server.key'), '--client-cert-auth',
                '--trusted-ca-file', path('ca.pem')];
        this.serve(0);
    }
    order(name) { return `etcd://${this.clients.join(',')}/${name}`; }
}
