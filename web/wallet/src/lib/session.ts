// Logs the user in and out, and keeps the shared state up to date.
import { ApiError, get, post } from './api';
import { browserLanguage, chosenLanguage, showLanguage } from './i18n.svelte';
import { wallet } from './state.svelte';
import type { Company, Me, Start } from './types';

let stream: EventSource | null = null;

/** Loads the settings that do not depend on the user, unless they are loaded. */
async function loadSettings() {
    if (wallet.start && wallet.company) {
        return;
    }
    const [start, company] = await Promise.all([get<Start>('/api/start'), get<Company>('/api/company')]);
    [wallet.start, wallet.company] = [start, company];
    if (!chosenLanguage() && !browserLanguage()) {
        showLanguage(company.language);
    }
}

/** Reloads the user's account, and records whether the server is reachable. */
export async function refresh() {
    try {
        await loadSettings();
        wallet.me = await get<Me>('/api/me');
        [wallet.loggedOut, wallet.offline] = [false, false];
    } catch (error) {
        wallet.offline = !(error instanceof ApiError && error.code === 'AUTHENTICATION_REQUIRED');
    }
}

/** Subscribes to events while a user is logged in. Only a change to the user's own account reloads it. */
export function watch() {
    stream?.close();
    stream = null;
    if (!wallet.me) {
        return;
    }
    const source = new EventSource(`/api/live?since=${wallet.me.changes}&feed=1`);
    source.onmessage = () => {
        wallet.changes++;
        void refresh();
    };
    source.addEventListener('feed', () => {
        wallet.feedChanges++;
    });
    source.onerror = () => {
        // After an error status, the browser does not reconnect by itself.
        if (source.readyState === EventSource.CLOSED) {
            wallet.offline = true;
        }
    };
    stream = source;
}

/** Reloads the account and the lists after an outage, during which events may have been lost. */
export async function reconnect() {
    await refresh();
    if (!wallet.offline && wallet.me?.ledger !== false) {
        wallet.changes++;
        watch();
    }
}

export async function logIn(userId: string) {
    await post('/api/login', { person: userId });
    await refresh();
    watch();
}

export async function logOut() {
    await post('/api/logout');
    [wallet.me, wallet.loggedOut] = [null, true];
    watch();
}
