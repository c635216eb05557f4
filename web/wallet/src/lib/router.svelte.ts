// The current page, which the URL's fragment names, as in #/admin/payroll?batch=January.
import { withQuery, type Query } from './api';

/** The routes of earlier releases and their successors, which keeps bookmarks working. */
const ALIASES = new Map([
    ['', 'home'],
    ['office', 'admin/users'],
    ['administration', 'admin/users'],
    ['payroll', 'admin/payroll'],
    ['audit', 'admin/audit'],
]);

function decode(segment: string) {
    try {
        return decodeURIComponent(segment);
    } catch {
        return segment;
    }
}

function parse(hash: string) {
    const [, path = '', query = ''] = /^#?\/?([^?]*)\??(.*)$/.exec(hash) ?? [];
    return { parts: (ALIASES.get(path) ?? path).split('/').map(decode), query: new URLSearchParams(query) };
}

const REMEMBERED_KEY = 'routeAfterLogin';

/** Keeps the current route during a login at the identity provider, which returns to the wallet without a fragment. */
export function rememberRoute() {
    sessionStorage.setItem(REMEMBERED_KEY, location.hash);
}

const remembered = sessionStorage.getItem(REMEMBERED_KEY);
sessionStorage.removeItem(REMEMBERED_KEY);
if (remembered && !location.hash.startsWith('#/')) {
    history.replaceState(null, '', remembered);
}

let current = $state.raw(parse(location.hash));
addEventListener('hashchange', () => {
    current = parse(location.hash);
});

export const route = {
    /** The segments of the path, such as ['admin', 'payroll']. */
    get parts() {
        return current.parts;
    },
    /** Returns a field of the query, or an empty string. */
    query: (name: string) => current.query.get(name) ?? '',
};

/** Opens a page, such as '#/history'. With `replace`, the browser's history gets no new entry. */
export function navigate(path: string, query: Query = {}, { replace = false } = {}) {
    history[replace ? 'replaceState' : 'pushState'](null, '', withQuery(path, query));
    current = parse(location.hash);
}
