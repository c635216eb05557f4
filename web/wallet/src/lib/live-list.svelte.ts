// A paged list, newest first, that takes in new items without moving the reader.
import { tick, untrack } from 'svelte';
import { PagedList } from './loading.svelte';
import type { Page } from './types';

/** The number of pages that are read to close the gap to the items on the screen. */
const CATCH_UP_PAGES_MAX = 10;
/** Marks the elements of the items, of which the first visible one keeps its place. */
const ITEM_SELECTOR = '[data-live-item]';

export class LiveList<T> extends PagedList<T> {
    /** True if new items have arrived above the part of the list that is on the screen. */
    hasNewAbove = $state(false);
    readonly #keyOf: (item: T) => string;
    #isStale = $state(false);
    #isUpdating = $state(false);

    /** The list is updated whenever the value of `changes` differs. */
    constructor(fetchPage: (after: string) => Promise<Page<T>>, keyOf: (item: T) => string, changes: () => number) {
        super(fetchPage);
        this.#keyOf = keyOf;
        let seen = untrack(changes);
        $effect(() => {
            if (changes() !== seen) {
                [seen, this.#isStale] = [changes(), true];
            }
        });
        $effect(() => {
            if (this.#isStale && !this.#isUpdating && !this.busy) {
                untrack(() => void this.#update());
            }
        });
    }

    /** Replaces the item that has the same key. */
    replace = (next: T) => {
        this.items = this.items.map((item) => (this.#keyOf(item) === this.#keyOf(next) ? next : item));
    };

    async #update() {
        [this.#isStale, this.#isUpdating] = [false, true];
        const shown = this.items;
        try {
            const { items, next } = await this.#fetchNewest(shown);
            if (this.items !== shown || this.busy) {
                // The list has changed meanwhile, so the result may be out of date.
                this.#isStale = true;
            } else {
                [this.next, this.loaded, this.error] = [next, true, ''];
                await this.#showInPlace(items);
            }
        } catch {
            // The items on the screen stay useful, and the next change or reconnection tries again.
        }
        this.#isUpdating = false;
    }

    /** Returns the newest items, followed by the older ones that the user has opened. */
    async #fetchNewest(shown: T[]): Promise<Page<T>> {
        const items: T[] = [];
        for (let pages = 1, after = ''; ; pages++) {
            const page = await this.fetchPage(after);
            items.push(...page.items);
            const last = items.at(-1);
            const overlap = last ? shown.findIndex((item) => this.#keyOf(item) === this.#keyOf(last)) : -1;
            if (page.next && overlap >= 0) {
                return { items: [...items, ...shown.slice(overlap + 1)], next: this.next };
            }
            if (!page.next || shown.length === 0 || pages === CATCH_UP_PAGES_MAX) {
                return { items, next: page.next };
            }
            after = page.next;
        }
    }

    async #showInPlace(items: T[]) {
        const elements = [...document.querySelectorAll(ITEM_SELECTOR)];
        const topOf = (element: Element) => element.getBoundingClientRect().top;
        const isReading = elements[0] !== undefined && topOf(elements[0]) < 0;
        const anchor = isReading ? (elements.find((element) => topOf(element) >= 0) ?? elements.at(-1)) : undefined;
        const top = anchor ? topOf(anchor) : 0;
        const known = new Set(this.items.map(this.#keyOf));
        this.items = items;
        await tick();
        if (anchor?.isConnected) {
            scrollBy(0, topOf(anchor) - top);
            this.hasNewAbove ||= items[0] !== undefined && !known.has(this.#keyOf(items[0]));
        }
    }
}
