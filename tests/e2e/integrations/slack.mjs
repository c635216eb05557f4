// A loopback double of Slack's Web API (https://docs.slack.dev/apis/web-api/), checked with Slack's own SDK.
import assert from 'node:assert/strict';
import { createHmac, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { isValidSlackRequest } from '@slack/bolt';
import { WebClient } from '@slack/web-api';
import { until } from '../support/lib.mjs';

export const BOT_TOKEN = 'xoxb-test-token';
const TEAM = 'T0HOME';

export class Slack {
    members = [];
    calls = [];  // The wallet's requests.
    posted = [];  // The arguments of each accepted chat.postMessage.
    replies = new Map();  // What was posted to response URLs, by path.
    /** Returns the seconds for Retry-After if a request is to be limited. */
    limit = () => 0;
    #sdkCalls = [];

    static async start() {
        const slack = new Slack();
        slack.server = createServer((request, response) => slack.#serve(request, response).catch(() => response.destroy()));
        await once(slack.server.listen(0, '127.0.0.1'), 'listening');
        slack.url = `http://127.0.0.1:${slack.server.address().port}`;
        return slack;
    }

    addMember(id, email, more = {}) {
        this.members.push({ id, team_id: TEAM, deleted: false, is_bot: false, is_email_confirmed: true, profile: { email }, ...more });
    }

    async #serve(request, response) {
        const body = await text(request);
        const [, area, method] = request.url.split('/');
        if (area === 'commands') {
            this.replies.set(request.url, JSON.parse(body));
            return response.end('ok');
        }
        const call = { method, verb: request.method, type: request.headers['content-type']?.split(';')[0],
            authorization: request.headers.authorization, args: Object.fromEntries(new URLSearchParams(body)) };
        const seconds = area === 'api' ? this.limit(call) : 0;
        (area === 'api' ? this.calls : this.#sdkCalls).push({ ...call, atMs: Date.now(), limited: seconds > 0 });
        if (seconds) response.writeHead(429, { 'retry-after': seconds });
        const result = seconds ? { error: 'ratelimited' } : this.#result(call, area === 'api');
        return response.end(JSON.stringify({ ok: !result.error, ...result }));
    }

    #result({ method, authorization, args }, fromWallet) {
        if (authorization !== `Bearer ${BOT_TOKEN}`) return { error: 'invalid_auth' };
        const user = this.members.find(({ id, profile }) => [id, profile.email].includes(args.user ?? args.email ?? args.channel));
        switch (method) {
            case 'auth.test': return { team_id: TEAM, user_id: 'U0BOT' };
            case 'users.info': return user ? { user } : { error: 'user_not_found' };
            case 'users.lookupByEmail': return user ? { user } : { error: 'users_not_found' };
            case 'chat.postMessage':
                if (!user && args.channel !== '#thanks') return { error: 'channel_not_found' };
                if (fromWallet) this.posted.push(args);
                return { channel: args.channel, ts: '1503435956.000247' };
            default: return { error: 'unknown_method' };
        }
    }

    /** Makes the wallet's first call of each method with the SDK too, and asserts that the requests are equal. */
    async compareWithSdk() {
        const client = new WebClient(BOT_TOKEN, { slackApiUrl: `${this.url}/sdk/`, retryConfig: { retries: 0 } });
        const calls = {
            'auth.test': () => client.auth.test(),
            'users.info': ({ user }) => client.users.info({ user }),
            'users.lookupByEmail': ({ email }) => client.users.lookupByEmail({ email }),
            'chat.postMessage': (args) => client.chat.postMessage(
                { channel: args.channel, text: args.text, mrkdwn: false, unfurl_links: false, unfurl_media: false }),
        };
        assert.deepEqual([...new Set(this.calls.map(({ method }) => method))].sort(), Object.keys(calls).sort());
        for (const [method, send] of Object.entries(calls)) {
            const own = this.calls.find((call) => call.method === method);
            await send(own.args);
            const sdk = this.#sdkCalls.at(-1);
            // The SDK sends no content type with an empty body.
            assert.deepEqual({ ...own, atMs: 0, limited: false }, { ...sdk, type: sdk.type ?? own.type, atMs: 0 });
        }
    }

    /** Sends a slash command, and returns its outcome. The wallet must accept exactly the signatures that Bolt accepts. */
    async command(walletUrl, user, words, { secret = 'chat secret', age = 0 } = {}) {
        const path = `/commands/${randomUUID()}`;
        const body = new URLSearchParams({ team_id: TEAM, user_id: user, command: '/sun', text: words,
            trigger_id: randomUUID(), response_url: this.url + path }).toString();
        const time = Math.floor(Date.now() / 1000) - age;
        const headers = { 'content-type': 'application/x-www-form-urlencoded', 'x-slack-request-timestamp': time,
            'x-slack-signature': `v0=${createHmac('sha256', secret).update(`v0:${time}:${body}`).digest('hex')}` };
        const response = await fetch(`${walletUrl}/api/chat`, { method: 'POST', body, headers });
        assert.equal(response.ok, isValidSlackRequest({ signingSecret: 'chat secret', body, headers }));
        const reply = await response.json();
        return /still working|処理中/.test(reply.text) ? until('the outcome is posted', () => this.replies.get(path)) : reply;
    }

    close() { this.server.close().closeAllConnections(); }
}
