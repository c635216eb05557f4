// Lets the installed app start without a connection, so that it can say so and reconnect. It stores only the page and
// the files that start it, never a response of the API. web/bundle.mjs defines START_FILES.
/* global START_FILES */

/** The file names contain content hashes, so each version has its own cache. */
const CACHE = START_FILES.join();

async function storeFiles() {
    const cache = await caches.open(CACHE);
    // The server responds to `/` with the page only if the request accepts HTML.
    await cache.addAll([new Request('/', { headers: { accept: 'text/html' } }), ...START_FILES]);
    await self.skipWaiting();
}

async function deleteOtherVersions() {
    const names = await caches.keys();
    await Promise.all(names.filter((name) => name !== CACHE).map((name) => caches.delete(name)));
}

/** @param {string} path */
const stored = (path) => caches.match(path, { cacheName: CACHE, ignoreVary: true });

self.addEventListener('install', (event) => event.waitUntil(storeFiles()));
self.addEventListener('activate', (event) => event.waitUntil(deleteOtherVersions()));
self.addEventListener('fetch', (event) => {
    const { request } = event;
    const { pathname } = new URL(request.url);
    if (request.mode === 'navigate' && pathname === '/') {
        event.respondWith(fetch(request).catch(() => stored('/')));
    } else if (START_FILES.includes(pathname)) {
        event.respondWith(stored(pathname).then((response) => response ?? fetch(request)));
    }
});
