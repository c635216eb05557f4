// Loads data for a component. Create these objects while the component initializes.
import { untrack } from 'svelte';
import { errorMessage, get, type Query } from './api';
import type { Page } from './types';

/** One value from the API. It is loaded again when any state changes that `load` reads before its first await. */
export class Resource<T> {
    /** Undefined until the first response. The old value stays during a reload. */
    value = $state.raw<T | undefined>();
    error = $state('');
    readonly #load: () => Promise<T>;
    #latest = 0;

    constructor(load: () => Promise<T>) {
        this.#load = load;
        $effect(() => {
            void this.reload();
        });
    }

    reload = async () => {
        const attempt = ++this.#latest;
        try {
            const value = await this.#load();
            if (attempt === this.#latest) {
                [this.value, this.error] = [value, ''];
            }
        } catch (error) {
            if (attempt === this.#latest) {
                this.error = errorMessage(error);
            }
        }
    };
}

/** A list that is loaded page by page. It starts again when any state changes that `fetchPage` reads. */
export class PagedList<T> {
    items = $state.raw<T[]>([]);
    /** The cursor of the next page, or empty at the end of the list. */
    next = $state('');
    /** False until the first page has arrived. */
    loaded = $state(false);
    busy = $state(false);
    error = $state('');
    protected readonly fetchPage: (after: string) => Promise<Page<T>>;
    #latest = 0;

    constructor(fetchPage: (after: string) => Promise<Page<T>>) {
        this.fetchPage = fetchPage;
        $effect(() => {
            const first = fetchPage('');
            untrack(() => {
                [this.items, this.next, this.loaded] = [[], '', false];
                void this.show(first);
            });
        });
    }

    /** Appends the next page. */
    more = () => {
        const shown = this.items;
        return this.show(this.fetchPage(this.next).then((page) => ({ ...page, items: [...shown, ...page.items] })));
    };

    /** Loads as many items again as are shown, and keeps the old ones on the screen meanwhile. */
    reload = () => untrack(() => this.show(this.#fetchAtLeast(this.items.length)));

    async #fetchAtLeast(count: number) {
        let all = await this.fetchPage('');
        while (all.next && all.items.length < count) {
            const page = await this.fetchPage(all.next);
            all = { items: [...all.items, ...page.items], next: page.next };
        }
        return all;
    }

    /** Replaces the list with `loading`, unless a later load has started by then. */
    protected async show(loading: Promise<Page<T>>) {
        const attempt = ++this.#latest;
        [this.busy, this.error] = [true, ''];
        try {
            const { items, next } = await loading;
            if (attempt === this.#latest) {
                [this.items, this.next, this.loaded, this.busy] = [items, next, true, false];
            }
        } catch (error) {
            if (attempt === this.#latest) {
                [this.error, this.busy] = [errorMessage(error), false];
            }
        }
    }
}

/** Returns the list of a route that responds with {items, next}. */
export const paged = <T>(path: string, query: () => Query = () => ({})) =>
    new PagedList<T>((after) => get<Page<T>>(path, { ...query(), after }));
