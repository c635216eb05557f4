// The current time, updated every second, shared by all relative times on the page.
export const clock = $state({ now: Date.now() });
setInterval(() => {
    clock.now = Date.now();
}, 1000);
