// A receiver of webhooks on loopback, which verifies each request with the Standard Webhooks library.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { Webhook } from 'standardwebhooks';

export class Receiver {
    secret;
    connections = 0;
    attempts = [];  // Each has `id`, `path`, `body`, and either the members of the verified event or `invalid`.
    accepted = [];
    /** Returns or resolves to the status for a request. */
    reply = () => 204;

    static async start() {
        const receiver = new Receiver();
        receiver.server = createServer(async (request, response) => {
            const body = await text(request).catch(() => null);
            if (body === null) return;
            const attempt = { id: request.headers['webhook-id'], path: request.url, body };
            try {
                Object.assign(attempt, new Webhook(receiver.secret).verify(body, request.headers));
            } catch (error) {
                attempt.invalid = error.message;
            }
            receiver.attempts.push(attempt);
            const status = await receiver.reply(attempt);
            if (status < 300) receiver.accepted.push(attempt);
            response.writeHead(status, { location: '/elsewhere' }).end();
        }).on('connection', () => receiver.connections++);
        await once(receiver.server.listen(0, '127.0.0.1'), 'listening');
        receiver.port = receiver.server.address().port;
        receiver.url = `http://127.0.0.1:${receiver.port}/hook`;
        return receiver;
    }

    close() { this.server.close().closeAllConnections(); }
}
