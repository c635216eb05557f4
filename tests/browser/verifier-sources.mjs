// Tests and fuzzes the verifier's parsers and checks on a made-up chain. It needs no browser and no node.
//
//   node tests/browser/verifier-sources.mjs [--seed N] [--rounds N]
import { deepStrictEqual as same, ok, rejects, throws } from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ROOT, parseOptions, random } from '../e2e/support/lib.mjs';
import { independentStep, suite } from '../e2e/support/suite.mjs';
import { Signer, alterations, altered, formatProof, pathOf, policyOf, rootOf, splitProof } from './proof-files.mjs';

const options = parseOptions({ seed: 1, rounds: 300 });
const require = createRequire(join(ROOT, 'web/package.json'));
const { Wallet, concat, encodeRlp, getBytes, hexlify, id, keccak256, toBeArray, toBeHex, zeroPadValue } = require('ethers');
const { MerklePatriciaTrie, createMerkleProof } = require('@ethereumjs/mpt');

const NAMES = ['check/verify', 'check/proof', 'check/policy', 'check/evidence', 'check/encoding', 'check/rejection', 'text/en', 'text/ja'];
const { outputFiles: [bundled] } = await require('esbuild').build({
    stdin: { contents: NAMES.map((name) => `export * from './${name}';`).join('\n'), resolveDir: join(ROOT, 'web/verifier/src') },
    bundle: true, write: false, minify: true, format: 'esm', platform: 'browser', target: 'es2022',
});
const { verify, includes, parsePolicy, parseProof, parseEvidence, decodeFile, Rejection, EN, JA } =
    await import(`data:text/javascript;base64,${Buffer.from(bundled.text).toString('base64')}`);
Error.stackTraceLimit = 0;  // Each frame would print the whole bundle, which is its own URL.

const NOW_S = 1_800_000_000;
const ORIGIN = `ledger.example/${'ab'.repeat(32)}/0`;
const log = Signer.log(ORIGIN);
const members = [1, 2, 3].map((n) => Signer.witness(`${ORIGIN}/member/${n}`));
const witness = Signer.witness('witness.example');
const POLICY = policyOf(log.vkey, members.map(({ vkey }) => vkey), witness.vkey);
const [alice, bob, coin, absent] = ['alice', 'bob', 'coin', 'absent'].map((name) => new Wallet(id(name)));

const check = (proof, policy = POLICY, ageMaxS = null) => verify(proof, policy, { nowS: NOW_S, ageMaxS });
const word = (value) => zeroPadValue(typeof value === 'string' ? value : toBeHex(value), 32);
const indexKey = (index) => encodeRlp(toBeArray(index));
const slotKey = (holder, slot) => keccak256(keccak256(concat([word(holder), word(slot)])));

async function trieOf(entries) {
    const trie = new MerklePatriciaTrie();
    for (const [key, value] of entries) await trie.put(getBytes(key), getBytes(value));
    return { root: trie.root(), prove: async (key) => (await createMerkleProof(trie, getBytes(key))).map((node) => hexlify(node)) };
}

/** Returns one signed transaction of each form. The last one creates a contract. */
function signedTransactions() {
    const common = { to: bob.address, gasLimit: 50_000, chainId: 1337 };
    const fees = { maxFeePerGas: 9, maxPriorityFeePerGas: 2 };
    return Promise.all([
        { type: 0 }, { type: 0, chainId: 0 }, { type: 0, chainId: 1 }, { type: 1, gasPrice: 3 }, { type: 2, ...fees },
        { type: 3, ...fees, maxFeePerBlobGas: 1, blobVersionedHashes: [`0x01${'00'.repeat(31)}`] },
        { type: 4, ...fees, authorizationList: [alice.authorizeSync({ address: bob.address })] },
        { type: 2, ...fees, to: null, data: '0x00' },
    ].map((fields, nonce) => alice.signTransaction({ ...common, nonce, value: 100 + nonce, ...fields })));
}

/** Builds a chain in which blocks 5 and 2 hold transactions, and returns functions that prove parts of it. */
async function makeChain() {
    const topics = [id('Transfer(address,address,uint256)'), word(alice.address), word(bob.address)];
    const logs = [[coin.address, topics, word(250)], [coin.address, [...topics, word(7)], '0x'], [coin.address, [], '0x']];
    const raws = await signedTransactions();
    const receiptOf = (raw, i) => concat([raw < '0x80' ? raw.slice(0, 4) : '0x',
        encodeRlp([['0x01', '0x', id('a state root')][i] ?? '0x01', toBeArray(21_000 * (i + 1)), new Uint8Array(256), i === 0 ? logs : []])]);
    const storage = await trieOf(Array.from({ length: 20 }, (_, slot) => [slotKey(bob.address, slot), encodeRlp(toBeArray(250 + slot))]));
    const empty = await trieOf([]);
    const state = await trieOf([[alice, 8, empty.root, '0x'], [bob, 0, empty.root, '0x'], [coin, 1, storage.root, '0x00']].map(
        ([{ address }, nonce, root, code]) => [keccak256(address), encodeRlp([toBeArray(nonce), toBeArray(10n ** 30n), root, keccak256(code)])]));
    const blocks = await Promise.all(Array.from({ length: 7 }, async (_, number) => {
        const own = { 5: raws, 2: raws.slice(3, 4) }[number] ?? [];
        const transactions = await trieOf(own.map((raw, i) => [indexKey(i), raw]));
        const receipts = await trieOf(own.map((raw, i) => [indexKey(i), receiptOf(raw, i)]));
        const header = encodeRlp([word(0), word(0), bob.address, state.root, transactions.root, receipts.root, new Uint8Array(256),
            '0x', toBeArray(number), '0x01', '0x', toBeArray(NOW_S - 100 + number), '0x', word(0), new Uint8Array(8), '0x']);
        return { header, transactions, receipts };
    }));
    const entries = blocks.map(({ header }) => getBytes(keccak256(header)));
    const text = `${ORIGIN}\n${entries.length}\n${rootOf(entries).toString('base64')}\n`;
    const signatures = [log, ...members, witness].map((signer) => signer.line(text, NOW_S - 60));
    const file = (index, subject) => formatProof({ evidence: { version: 1, header: blocks[index].header, ...subject },
        index, path: pathOf(entries, index), text, signatures });
    return {
        raws,
        transaction: async (number, index) => file(number, { transaction: { index,
            transactionProof: await blocks[number].transactions.prove(indexKey(index)),
            receiptProof: await blocks[number].receipts.prove(indexKey(index)) } }),
        account: async ({ address }, holder, mappingSlot = 0) => file(6, { account: { address,
            accountProof: await state.prove(keccak256(address)),
            token: holder && { holder: holder.address, mappingSlot,
                storageProof: address === coin.address ? await storage.prove(slotKey(holder.address, mappingSlot)) : [] } } }),
    };
}

/** Returns `text` with one random insertion, deletion, replacement, repetition or truncation. */
function mutate(text, next) {
    const pick = (count) => Math.floor(next() * count);
    const PIECES = ['\n', '\n\n', ' ', '\t', '\r', '\0', '—', '+', '=', '0', 'A', 'f', '-1', '1e99', '"', '{}', '[]', 'null', '#',
        '\ud800', '\ufeff', 'none', '__proto__', '9'.repeat(30)];
    const at = pick(text.length);
    const end = at + [0, 1, 1, 1, 2, pick(80), text.length][pick(7)];
    return text.slice(0, at) + ['', PIECES[pick(PIECES.length)], text.slice(pick(text.length)).slice(0, pick(200))][pick(3)] + text.slice(end);
}

await suite("the verifier's parsers and checks", async () => {
    const chain = await makeChain();
    const proofs = { transaction: await chain.transaction(5, 0), other: await chain.transaction(2, 0),
        balance: await chain.account(alice), token: await chain.account(coin, bob) };

    independentStep('every type of transaction yields its hash, sender, recipient, value and status', async () => {
        for (const [i, raw] of chain.raws.entries()) {
            const { subject, block } = await check(await chain.transaction(5, i));
            same(subject, { kind: 'transaction', hash: keccak256(raw), from: alice.address, to: i === 7 ? null : bob.address,
                value: BigInt(100 + i), status: ['succeeded', 'failed', 'unrecorded'][i] ?? 'succeeded',
                transfers: i === 0 ? [{ contract: coin.address, from: alice.address, to: bob.address, amount: 250n }] : [] });
            same([block.number, block.timeMs], [5n, (NOW_S - 95) * 1000]);
        }
        await rejects(check(await chain.transaction(5, 8)), { code: 'bad_transaction_proof' });
        await rejects(check(await chain.transaction(1, 0)), { code: 'bad_transaction_proof' });
    });

    independentStep('balances are read, and absent accounts and slots prove zero', async () => {
        const subject = async (...what) => (await check(await chain.account(...what))).subject;
        same(await subject(alice), { kind: 'account', address: alice.address, exists: true, balance: 10n ** 30n, nonce: 8n });
        same(await subject(absent), { kind: 'account', address: absent.address, exists: false, balance: 0n, nonce: 0n });
        same(await subject(coin, bob, 3),
            { kind: 'token', contract: coin.address, isContract: true, holder: bob.address, mappingSlot: 3, balance: 253n });
        for (const [contract, isContract] of [[coin, true], [bob, false], [absent, false]]) {
            const facts = await subject(contract, alice);
            same([facts.balance, facts.isContract], [0n, isContract]);
        }
    });

    independentStep('each altered part is rejected with its own reason', async () => {
        for (const [name, proof, code] of alterations(proofs)) await rejects(check(proof), { code }, name);
        const swapped = splitProof(await chain.transaction(5, 1)).evidence.transaction.receiptProof;
        await rejects(check(altered(proofs.transaction, (p) => { p.evidence.transaction.receiptProof = swapped; })),
            { code: 'bad_receipt_proof' }, 'the receipt of another transaction in the same block');
        await rejects(check(altered(proofs.balance, (p) => { p.evidence.account.address = bob.address; })), { code: 'bad_account_proof' });
        await rejects(check(altered(proofs.balance, (p) => { p.evidence.version = 2; })), { code: 'evidence_version' });
        await rejects(check(altered(proofs.balance, (p) => { p.evidence.transaction = {}; })), { code: 'evidence_syntax' });
        await rejects(check(altered(proofs.balance, (p) => { p.evidence.account.tokn = {}; })), { values: { field: 'tokn' } });
        await rejects(check(altered(proofs.balance, (p) => { p.evidence.header = '0xc180'; })), { code: 'undecodable' });
    });

    independentStep('a path proves only its own position, in trees of every shape', () => {
        for (let size = 1; size <= 18; size++) {
            const entries = Array.from({ length: size }, (_, i) => Uint8Array.of(i));
            const checkpoint = { size: BigInt(size), root: rootOf(entries) };
            entries.forEach((entry, index) => {
                const path = pathOf(entries, index).map((hash) => Buffer.from(hash, 'base64'));
                for (let claimed = 0; claimed <= size; claimed++) {
                    same(includes({ index: BigInt(claimed), path, checkpoint }, entry), claimed === index, `${index} of ${size}`);
                }
            });
        }
    });

    independentStep('the quorum counts only known, distinct and recent cosigners', async () => {
        const signedBy = (...signers) => altered(proofs.balance, (p) => {
            p.signatures = [log.line(p.text), ...signers.map(([signer, ageS = 0]) => signer.line(p.text, NOW_S - ageS))];
        });
        const [m1, m2, m3] = members;
        const verified = await check(signedBy([m1], [m3, 10], [witness, 99], [witness, 20], [Signer.witness('unknown.example')]), POLICY, 20);
        same(verified.witnesses.map(({ name, timeS, isMember }) => [name, timeS, isMember]),
            [['m1', NOW_S, true], ['m2', null, true], ['m3', NOW_S - 10, true], ['auditor', NOW_S - 20, false]]);
        same([verified.hasOutsideWitness, verified.isAgeChecked], [true, true]);
        await rejects(check(signedBy([m1], [m1, 1], [witness])), { code: 'quorum_not_met', values: { name: 'members', have: 1, need: 2 } });
        await rejects(check(signedBy([m1], [m2], [Signer.witness(witness.name, 'another key')])),
            { code: 'quorum_not_met', values: { name: 'auditor', have: 0, need: 1 } });
        await rejects(check(signedBy([m1], [m2], [witness, 21]), POLICY, 20), { code: 'too_old', values: { name: 'auditor' } });
        await rejects(check(signedBy([m1], [m2], [witness, -3600]), POLICY, 20), { code: 'future_time' });
        await check(signedBy([m1], [m2], [m3, 999], [witness]), POLICY, 20);
        const unwitnessed = await check(signedBy([m1]), POLICY.replace('quorum both', 'quorum none'), 20);
        same([unwitnessed.hasOutsideWitness, unwitnessed.isAgeChecked], [false, false]);
        await rejects(check(proofs.balance, POLICY.replace(log.vkey, Signer.log(ORIGIN, 'another key').vkey)), { code: 'log_signature_missing' });
    });

    independentStep('an invalid policy is rejected with its line', () => {
        const start = `log ${log.vkey}\nwitness a ${witness.vkey}\n`;
        for (const [line, code] of [
            ['witnes b', 'policy_syntax'], ['group g any', 'policy_syntax'], ['# \u0007', 'policy_syntax'], ['quorum a a', 'policy_syntax'],
            [`witness b ${members[0].vkey.slice(0, -4)}`, 'policy_key'], [`witness b x${members[0].vkey}`, 'policy_key'],
            [`witness b ${log.vkey}`, 'policy_key_type'], [`log ${witness.vkey}`, 'policy_key_type'],
            [`witness b ${Signer.witness('another.example', witness.name).vkey}`, 'policy_duplicate_key'], [`log ${log.vkey}`, 'policy_duplicate_key'],
            [`witness a ${members[0].vkey}`, 'policy_duplicate_name'], ['group none any a', 'policy_duplicate_name'],
            ['group g 2 a a', 'policy_duplicate_name'], ['group g any g', 'policy_unknown_name'], ['group g any none', 'policy_unknown_name'],
            ['quorum b', 'policy_unknown_name'], ['group g 0 a', 'policy_threshold'], ['group g 2 a', 'policy_threshold'],
            ['group g 0x1 a', 'policy_threshold'],
        ]) {
            throws(() => parsePolicy(`${start}${line}\nquorum a\n`), (error) => error.code === code && error.values.line === 3, line);
        }
        throws(() => parsePolicy(start), { code: 'policy_quorum' });
        throws(() => parsePolicy(`${start}quorum a\nquorum none\n`), { code: 'policy_quorum' });
        throws(() => parsePolicy('quorum none\n'), { code: 'policy_no_log' });
        const groups = Array.from({ length: 65 }, (_, i) => `group a${i + 1} any a${i || ''}\n`);
        throws(() => parsePolicy(start + groups.join('')), { code: 'policy_too_large' });
    });

    independentStep('files are read as editors save them, or rejected with the cause', async () => {
        const expected = await check(proofs.token);
        const windows = (text) => `\ufeff${text.replaceAll('\n', '\r\n')}\r\n`;
        for (const save of [(text) => Buffer.from(text.trimEnd()), (text) => Buffer.from(windows(text)),
            (text) => Buffer.from(windows(text), 'utf16le'), (text) => Buffer.from(windows(text), 'utf16le').swap16()]) {
            same(await check(decodeFile(save(proofs.token)), decodeFile(save(`\t# 監査人\n\n ${POLICY}`))), expected);
        }
        throws(() => decodeFile(Buffer.from(proofs.token.replaceAll('—', '\x97'), 'latin1')), { code: 'file_encoding' });
        await rejects(check(POLICY, proofs.token), { code: 'proof_is_policy' });
        await rejects(check(proofs.token, proofs.token), { code: 'policy_is_proof' });
        await rejects(check(''), { code: 'proof_format' });
        await rejects(check(proofs.token.slice(0, 100)), { code: 'proof_syntax' });
        await rejects(check(proofs.token.replace('index 6', 'index 06')), { code: 'proof_syntax', values: { line: 3 } });
        await rejects(check(proofs.token.replace('—', '?')), { code: 'checkpoint_syntax', values: { line: 11 } });
        await rejects(check(proofs.token + ' '.repeat(16 << 20)), { code: 'file_too_large' });
    });

    independentStep('both languages have the same placeholders', () => {
        const placeholders = (messages) => Object.fromEntries(Object.entries(messages).map(([key, text]) => [key, text.match(/\{\w+\}/g)?.sort()]));
        same(placeholders(JA), placeholders(EN));
    });

    independentStep(`mutated input is rejected or yields true facts (seed ${options.seed})`, async () => {
        const next = random(options.seed);
        const outcomeOf = async (action) => {
            try {
                return await action();
            } catch (error) {
                ok(error instanceof Rejection, `${error}`);
                for (const [, name] of EN[error.code].matchAll(/\{(\w+)\}/g)) ok(name in error.values, `${error.code} has ${name}`);
                return null;
            }
        };
        const files = Object.values(proofs);
        const truths = await Promise.all(files.map((file) => check(file)));
        const logOnly = `log ${log.vkey}\nquorum none\n`;  // One signature is quicker to check than five.
        for (let round = 0; round < options.rounds; round++) {
            const file = files[round % files.length];
            const evidence = JSON.stringify(splitProof(file).evidence);
            for (let i = 0; i < 10; i++) {
                await outcomeOf(() => parsePolicy(mutate(POLICY, next)));
                await outcomeOf(() => parseProof(mutate(file, next)));
                await outcomeOf(() => parseEvidence(Buffer.from(mutate(evidence, next))));
            }
            const mutated = round % 3 === 0 ? mutate(file, next)
                : file.replace(/^extra .*/m, `extra ${Buffer.from(mutate(evidence, next)).toString('base64')}`);
            const verified = await outcomeOf(() => check(mutated, logOnly));
            // A changed address or slot can turn the proof into a true proof that another key is absent.
            if (verified && verified.subject.balance !== 0n) same(verified.subject, truths[round % files.length].subject);
            if (verified) same(verified.block, truths[round % files.length].block);
        }
    });
});
