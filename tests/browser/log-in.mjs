// Tests the wallet's OpenID Connect login in Chromium, against the third-party provider oidc-provider.
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import Provider from 'oidc-provider';
import { check, freePorts, parseOptions } from '../e2e/support/lib.mjs';
import { step, suite, teardown } from '../e2e/support/suite.mjs';
import { Wallet } from '../e2e/support/wallet/wallet.mjs';
import { launch, WalletWindow } from './wallet-window.mjs';

const PEOPLE = { hanako: { name: '山田 花子', email: 'hanako@example.com', groups: ['office'] },
    taro: { name: 'Taro', email: 'taro@example.com', groups: [] } };
const options = parseOptions({});
const wallet = await Wallet.start(options);
const [port] = await freePorts(1);
const issuer = `http://127.0.0.1:${port}`;
const provider = new Provider(issuer, {
    clients: [{ client_id: 'wallet', client_secret: 'a secret of the wallet', redirect_uris: [`${wallet.url}/callback`],
        token_endpoint_auth_method: 'client_secret_post' }],
    findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id, email_verified: true, ...PEOPLE[id] }) }),
    claims: { openid: ['sub'], profile: ['name', 'groups'], email: ['email', 'email_verified'] },
    cookies: { keys: ['only for this test'] },
});
provider.on('server_error', (_, error) => console.error(error));
const server = createServer(provider.callback());
await new Promise((done) => { server.listen(port, '127.0.0.1', done); });

const browser = await launch();

async function logIn(login, route = '') {
    const window = await WalletWindow.open(browser, `${wallet.url}/${route}`);
    await window.page.getByRole('link', { name: 'Log in' }).click();
    await window.page.getByRole('textbox', { name: /login/i }).fill(login);
    await window.page.getByPlaceholder(/password/i).fill('any');
    await window.page.getByRole('button', { name: /sign-in/i }).click();
    await window.page.getByRole('button', { name: /continue/i }).click();
    return window.page;
}

await suite('logging in to the wallet with OpenID Connect', async () => {
    teardown(async (failed) => {
        await browser.close();
        server.close();
        server.closeAllConnections();
        await wallet.end(failed);
    });
    const ended = new Promise((done) => { wallet.process.once('exit', done); });
    wallet.process.kill('SIGTERM');
    await ended;
    const secret = join(wallet.dir, 'secret');
    writeFileSync(secret, 'a secret of the wallet\n');
    await wallet.serve(['--issuer', issuer, '--client', 'wallet', '--client-secret', secret, '--admins', 'office']);

    let office;
    step('users log in, and only members of the admin group see the admin page', async () => {
        office = await logIn('hanako');
        await office.getByText('山田 花子').first().waitFor();
        await office.getByRole('link', { name: 'Administration' }).waitFor();  // Her group makes her an administrator.
        const taro = await logIn('taro');
        await taro.getByText('Taro').first().waitFor();
        check(await taro.getByRole('link', { name: 'Administration' }).count() === 0,
            'a user without the group has no admin link');
    });

    step('a link to a payment request survives the login', async () => {
        const { csrf } = await (await office.request.get(`${wallet.url}/api/me`)).json();
        const created = await office.request.post(`${wallet.url}/api/requests`,
            { data: { amount: '3', note: 'coffee beans' }, headers: { 'otento-csrf': csrf } });
        const taro = await logIn('taro', `#/pay/${(await created.json()).id}`);
        await taro.getByText('coffee beans').waitFor();
    });

    step('forged and denied login callbacks are rejected', async () => {
        const stranger = async (path, cookie = '') =>
            (await fetch(`${wallet.url}${path}`, { redirect: 'manual', headers: { cookie } })).text();
        check(/has expired or was started in another browser/.test(await stranger('/callback?code=stolen&state=guessed')),
            'an unknown state is rejected');
        check(/Login failed/.test(await stranger('/callback?code=stolen&state=x', 'otento_login=x')),
            'a code that the provider did not issue is rejected');
        check(/denied the login: access_denied/.test(await stranger('/callback?error=access_denied&state=x', 'otento_login=x')), 'a login that the provider denied is rejected');
    });

    step('auditors see the rejected logins', async () => {
        const refusals = await (await office.request.get(`${wallet.url}/api/audit/refusals`)).json();
        const told = refusals.map((one) => one.what).join();
        check(/matches no login that was started/.test(told) && /identity provider did not confirm/.test(told),
            `the audit lists the rejected logins: ${told}`);
    });
});
