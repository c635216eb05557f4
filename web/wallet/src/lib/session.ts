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

/** Shows the account's language unless this browser has its own choice, which an account without one then gets. */
function adoptLanguage(me: Me) {
    const chosen = chosenLanguage();
    if (!chosen && me.language) {
        showLanguage(me.language);
    } else if (chosen && !me.language) {
        // The choice only affects email and Slack, and the next login tries again.
        post('/api/profile', { language: chosen }).catch(() => {});
    }
}

/** Reloads the user's account, and records whether the server is reachable. */
export async function refresh() {
    try {
        await loadSettings();
        const me = await get<Me>('/api/me');
        const isLogin = me.person.id !== wallet.me?.person.id;
        wallet.me = me;
        if (isLogin) {
            adoptLanguage(me);
        }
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
    const source = new EventSource(`/api/live?since=${wallet.me.changes}&feed=1&notifications=1`);
    source.onmessage = () => {
        wallet.changes++;
        void refresh();
    };
    source.addEventListener('feed', () => {
        wallet.feedChanges++;
    });
    source.addEventListener('notification', () => {
        wallet.notificationChanges++;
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
        wallet.notificationChanges++;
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
