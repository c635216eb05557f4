// A TCP proxy that can simulate a network partition.
import { connect, createServer } from 'node:net';

export class Link {
    static async open(to) {
        const link = new Link();
        const [host, port] = to.split(':');
        link.sockets = new Set();
        link.isCut = false;
        link.server = createServer((near) => {
            const far = connect(Number(port), host);
            for (const [one, other] of [[near, far], [far, near]]) {
                link.sockets.add(one);
                one.on('data', (data) => { if (!link.isCut) other.write(data); });  // A cut link drops the data.
                one.on('close', () => { link.sockets.delete(one); other.destroy(); });
                one.on('error', () => {});
            }
        });
        await new Promise((done) => { link.server.listen(0, '127.0.0.1', done); });
        link.address = `127.0.0.1:${link.server.address().port}`;
        return link;
    }
    cut() { this.isCut = true; }
    reconnect() {
        this.isCut = false;
        for (const socket of this.sockets) socket.destroy();
    }
    end() {
        this.server.close();
        this.reconnect();
    }
}
