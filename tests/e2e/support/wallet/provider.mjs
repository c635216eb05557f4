// An OpenID Connect provider that confirms any claims, and the claims that real providers document.
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

/** For each provider, returns the claims of a user's ID token. */
export const CLAIMS = {
    entra: (name, email, more) => ({ sub: `entra-${email}`, name, email, preferred_username: email, ver: '2.0',
        tid: '11111111-2222-3333-4444-555555555555', ...more }),
    google: (name, email) => ({ sub: `google-${email}`, name, email, email_verified: true, hd: email.split('@')[1] }),
    keycloak: (name, email, groups) => ({ sub: `keycloak-${email}`, name, email, email_verified: true, groups }),
    cognito: (email, verified) => ({ sub: randomUUID(), email, email_verified: String(verified), token_use: 'id' }),
};
/** The claims with which Entra replaces the groups of a user who has more than 200. */
export const GROUP_OVERAGE = { _claim_names: { groups: 'src1' },
    _claim_sources: { src1: { endpoint: 'https://graph.example/getMemberObjects' } } };

export class Provider {
    waiting = 0;  // The number of token requests that wait for `gate`.
    gate = Promise.resolve();
    onlyInUserInfo = [];  // The claims that ID tokens leave out.
    basic;  // If it is set, the token endpoint requires these HTTP Basic credentials.
    #keys = generateKeyPairSync('ed25519');
    #codes = new Map();

    static async start() {
        const provider = new Provider();
        provider.server = createServer(async (request, response) => {
            const body = await provider.#respond(request);
            response.writeHead(body.error ? 401 : 200, { 'content-type': 'application/json' }).end(JSON.stringify(body));
        });
        await new Promise((done) => { provider.server.listen(0, '127.0.0.1', done); });
        provider.url = `http://127.0.0.1:${provider.server.address().port}`;
        return provider;
    }

    async #respond(request) {
        if (request.url === '/keys') return { keys: [this.#keys.publicKey.export({ format: 'jwk' })] };
        if (request.url === '/userinfo') return this.#codes.get(request.headers.authorization.slice('Bearer '.length));
        if (request.url !== '/token') {
            return { issuer: this.url, authorization_endpoint: `${this.url}/authorize`,
                token_endpoint: `${this.url}/token`, jwks_uri: `${this.url}/keys`, userinfo_endpoint: `${this.url}/userinfo` };
        }
        if (this.basic && request.headers.authorization !== `Basic ${Buffer.from(this.basic).toString('base64')}`) return { error: 'invalid_client' };
        const code = new URLSearchParams(await text(request)).get('code');
        this.waiting++;
        await this.gate;
        this.waiting--;
        const claims = Object.entries(this.#codes.get(code)).filter(([name]) => !this.onlyInUserInfo.includes(name));
        return { token_type: 'Bearer', access_token: code, id_token: this.token(Object.fromEntries(claims)) };
    }

    /** Returns a signed token for the client "wallet". */
    token(claims) {
        const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
        const now = Math.floor(Date.now() / 1000);
        const body = `${encode({ alg: 'EdDSA' })}.${
            encode({ iss: this.url, aud: 'wallet', iat: now, exp: now + 3600, ...claims })}`;
        return `${body}.${sign(null, Buffer.from(body), this.#keys.privateKey).toString('base64url')}`;
    }

    /** Logs in at a wallet as a browser does, and returns the response to the callback. */
    async logIn(url, claims) {
        const begun = await fetch(`${url}/login`, { redirect: 'manual' });
        const query = new URL(begun.headers.get('location')).searchParams;
        const code = randomUUID();
        this.#codes.set(code, { ...claims, nonce: query.get('nonce') });
        return fetch(`${url}/callback?code=${code}&state=${query.get('state')}`,
            { redirect: 'manual', headers: { cookie: begun.headers.get('set-cookie').split(';')[0] } });
    }

    stop() {
        this.server.close();
        this.server.closeAllConnections();
    }
}
