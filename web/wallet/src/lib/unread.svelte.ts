// Keeps the number of unread notifications up to date.
import { get } from './api';
import { wallet } from './state.svelte';

let latest = 0;

export async function refreshUnread() {
    const attempt = ++latest;
    // The badge keeps its number if the request fails.
    const response = await get<{ unread: number }>('/api/notifications', { limit: 1 }).catch(() => null);
    if (response && attempt === latest) {
        wallet.unread = response.unread;
    }
}

/**
 * Counts again after each new notification, and when the user returns to the window, because they may have read some on
 * another device. Call it while a component initializes.
 */
export function watchUnread() {
    $effect(() => {
        void wallet.notificationChanges;
        void refreshUnread();
    });
    $effect(() => {
        const refreshIfVisible = () => document.hidden || refreshUnread();
        document.addEventListener('visibilitychange', refreshIfVisible);
        return () => {
            document.removeEventListener('visibilitychange', refreshIfVisible);
            wallet.unread = 0;
        };
    });
}
