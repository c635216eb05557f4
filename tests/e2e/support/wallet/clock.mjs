// Runs a wallet at another date with libfaketime. The ledger keeps the real time.
import { existsSync, readdirSync } from 'node:fs';

function library() {
    const found = readdirSync('/usr/lib').map((name) => `/usr/lib/${name}/faketime/libfaketimeMT.so.1`).find(existsSync);
    if (!found) throw new Error('libfaketime is not installed: run scripts/setup');
    return found;
}

/** Makes the wallet's clock continue from `time` (Unix milliseconds), from the wallet's next start on. */
export function setClock(wallet, time) {
    const seconds = Math.ceil((time - Date.now()) / 1000);
    wallet.env = { ...wallet.env ?? process.env, LD_PRELOAD: library(), FAKETIME: `${seconds < 0 ? '' : '+'}${seconds}`,
        FAKETIME_DONT_FAKE_MONOTONIC: '1' };
}

/** Keeps the existing sessions valid at any date. */
export const keepSessions = (wallet) => wallet.sql('UPDATE sessions SET expires_ms = 9000000000000');

/** Stops the wallet and starts it again at `time`. `flags` are added to `otento-wallet serve`. */
export async function restartAt(wallet, time, flags = []) {
    await wallet.stop();
    setClock(wallet, time);
    await wallet.serve(['--demo', ...flags]);
}
