// Regression tests for key files and password files, especially those that Windows tools have saved.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { assertSuccess, CONCURRENT, nodeKey, quorumGenesis, utf16WithBom, utf8WithBom, Workspace } from './helpers.mjs';

const readData = (name) => readFileSync(join(import.meta.dirname, 'data', name), 'utf8');

/** A test key that GoQuorum encrypted with light scrypt parameters. */
const SCRYPT_KEY = readData('scrypt-key.json');
const SCRYPT_KEY_PASSWORD = 'pass-a-correct horse';

/** A test key that is encrypted with PBKDF2 and an empty password. */
const PBKDF2_KEY = readData('pbkdf2-key.json');

const WINDOWS_ENCODINGS = [['UTF-8 with a byte order mark', utf8WithBom], ['UTF-16', utf16WithBom]];

/** Runs `otento account` with a password file that holds `password`, and asserts that the command succeeds. */
async function account(workspace, keystore, password, ...args) {
    const file = workspace.write('password.txt', password);
    const flags = ['--keystore', keystore, '--lightkdf', '--password', file];
    return assertSuccess(await workspace.otento(...flags, 'account', ...args));
}

describe('key files and password files', CONCURRENT, () => {
    for (const [encoding, encode] of [['plain UTF-8', (text) => text], ...WINDOWS_ENCODINGS]) {
        test(`a password file in ${encoding} unlocks a GoQuorum key`, async (t) => {
            const workspace = new Workspace(t);
            workspace.write('keystore/key', SCRYPT_KEY);
            await account(workspace, 'keystore', encode(`${SCRYPT_KEY_PASSWORD}\n`), 'update', '0');
        });
    }

    // If the byte order mark or the encoding became part of the password, the user could never type that password.
    for (const [encoding, encode] of WINDOWS_ENCODINGS) {
        test(`an account created with a password file in ${encoding} unlocks with the typed password`, async (t) => {
            const workspace = new Workspace(t);
            await account(workspace, 'keystore', encode('secret-5\r\n'), 'new');
            await account(workspace, 'keystore', 'secret-5\n', 'update', '0');
        });
    }

    test('account import ignores a byte order mark in the private key file', async (t) => {
        const workspace = new Workspace(t);
        const importKey = async (keystore, content) =>
            (await account(workspace, keystore, 'secret\n', 'import', workspace.write('nodekey', content))).stdout;
        const expected = await importKey('plain', nodeKey(1));
        assert.match(expected, /7e5f4552091a69125d5dfcb7b8c2659029395bdf/i);
        assert.equal(await importKey('with-bom', utf8WithBom(nodeKey(1))), expected);
    });

    test('account list ignores a byte order mark in a key file', async (t) => {
        const workspace = new Workspace(t);
        const list = async (content) => {
            workspace.write('keystore/key', content);
            return assertSuccess(await workspace.otento('--keystore', 'keystore', 'account', 'list')).stdout;
        };
        const expected = await list(SCRYPT_KEY);
        assert.match(expected, new RegExp(JSON.parse(SCRYPT_KEY).address));
        assert.equal(await list(utf8WithBom(SCRYPT_KEY)), expected);
    });

    // Scripts for GoQuorum rely on this when they call eth.sendTransaction({from: eth.coinbase}).
    test('eth_coinbase returns the first account of the keystore', async (t) => {
        const workspace = new Workspace(t);
        const node = await workspace.createNode(quorumGenesis());
        node.writeList('static-nodes.json', [node.enode]);
        workspace.write(join(node.datadir, 'keystore/key'), PBKDF2_KEY);
        node.start('--unlock', '0', '--password', workspace.write('passwords.txt', ''));
        await node.waitUntilReady();
        assert.equal(await node.call('eth_coinbase'), '0x7564105e977516c53be337314c7e53838967bdac');
    });
});
