// A real SMTP server on loopback, whose messages an independent MIME parser reads.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import PostalMime from 'postal-mime';
import { SMTPServer } from 'smtp-server';
import { check, run } from '../support/lib.mjs';

/** Creates a self-signed certificate for 127.0.0.1 in a folder, and returns it with its key and its path. */
export async function makeCertificate(folder) {
    const [path, keyPath] = [join(folder, 'mail.pem'), join(folder, 'mail.key')];
    const { code, stderr } = await run('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256',
        '-nodes', '-days', '2', '-subj', '/CN=mail', '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', keyPath, '-out', path]);
    check(code === 0, stderr);
    return { path, cert: readFileSync(path), key: readFileSync(keyPath) };
}

export class MailServer {
    accepted = [];  // The parsed messages, each with `raw`, `recipient`, `secure` and `user`.
    attempts = [];  // The same, including the messages that were then rejected.
    /** Returns or resolves to the reply code for a message, or to nothing to accept it. */
    reply = () => {};
    rejectedSenders = 0;  // The number of MAIL commands that the server has yet to reject.

    /** `options` are those of the package smtp-server. */
    static async start({ key, cert }, options = {}) {
        const mail = new MailServer();
        mail.server = new SMTPServer({ key, cert, disableReverseLookup: true, closeTimeout: 1, ...options,
            onAuth: ({ username, password, accessToken }, _, done) =>
                (password === 'mail password' || accessToken === 'mail token' ? done(null, { user: username }) : done(new Error('wrong password'))),
            onMailFrom: (_address, _session, done) =>
                done(mail.rejectedSenders-- > 0 ? Object.assign(new Error('over quota'), { responseCode: 550 }) : null),
            onRcptTo: ({ address }, _, done) => {
                if (!address.startsWith('gone@')) return done();
                mail.attempts.push({ recipient: address });
                return done(Object.assign(new Error('no such mailbox'), { responseCode: 550 }));
            },
            onData: async (stream, { envelope, secure, user }, done) => {
                const raw = await buffer(stream);
                const message = { ...await PostalMime.parse(raw), raw: raw.toString('latin1'), secure, user,
                    recipient: envelope.rcptTo.map(({ address }) => address).join() };
                mail.attempts.push(message);
                const responseCode = await mail.reply(message);
                if (!responseCode) mail.accepted.push(message);
                done(responseCode ? Object.assign(new Error('not accepted'), { responseCode }) : null);
            } });
        mail.server.on('error', () => {});  // The tests kill wallets that have open connections.
        await once(mail.server.listen(0, '127.0.0.1'), 'listening');
        mail.url = `${options.secure ? 'smtps' : 'smtp'}://127.0.0.1:${mail.server.server.address().port}`;
        return mail;
    }

    close() { this.server.close(); }
}
