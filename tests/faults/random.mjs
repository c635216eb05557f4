// Seeded random choices, so that a run can be repeated.
import { random } from '../../scripts/lib/random.mjs';

export class Random {
    #next;

    /** @param {number} seed */
    constructor(seed) { this.#next = random(seed); }

    /**
     * @param {number} low
     * @param {number} high
     */
    between(low, high) { return low + this.#next() * (high - low); }

    /**
     * Returns an integer from 0 up to, but not including, `limit`.
     * @param {number} limit
     */
    below(limit) { return Math.floor(this.#next() * limit); }

    /**
     * @template T
     * @param {readonly T[]} list
     * @returns {T}
     */
    pick(list) { return list[this.below(list.length)]; }

    /**
     * Returns a shuffled copy of the list.
     * @template T
     * @param {readonly T[]} list
     * @returns {T[]}
     */
    shuffle(list) {
        return list.map((value) => ({ value, slot: this.#next() })).sort((a, b) => a.slot - b.slot).map((x) => x.value);
    }
}
