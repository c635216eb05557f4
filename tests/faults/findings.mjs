// Collects the violations that a run has found. A run without findings passes.

/**
 * The kinds of findings. README.md explains each of them.
 * @typedef {'lost' | 'missing' | 'diverged' | 'stuck' | 'stale' | 'accident' | 'refused' | 'wrong'} Kind
 */

const EXAMPLES = 5;

export class Findings {
    /** @type {Map<Kind, { count: number, examples: string[] }>} */
    #kinds = new Map();

    /**
     * @param {Kind} kind
     * @param {string} text
     */
    add(kind, text) {
        const found = this.#kinds.get(kind) ?? { count: 0, examples: [] };
        found.count++;
        if (found.examples.length < EXAMPLES) found.examples.push(text);
        this.#kinds.set(kind, found);
    }

    get none() { return this.#kinds.size === 0; }

    /** Returns the counts by kind, such as "lost 3, stuck 1". */
    summary() { return [...this.#kinds].map(([kind, { count }]) => `${kind} ${count}`).join(', '); }

    lines() { return [...this.#kinds].flatMap(([kind, { examples }]) => examples.map((text) => `${kind}: ${text}`)); }

    toJSON() { return Object.fromEntries(this.#kinds); }
}
