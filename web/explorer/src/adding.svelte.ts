// The state of the "Add an ABI" dialog, which opens from a button or when files are dropped on the page.

/** One request to add ABIs. Each request gets its own dialog. */
export interface Addition {
    readonly address: string | null;
    readonly files: readonly File[];
}

let current = $state.raw<Addition | null>(null);
export const adding = {
    get current() {
        return current;
    },
};

export function startAdding(address: string | null, files: File[] = []): void {
    current = { address, files };
}

/**
 * Ends `addition` if it is still the current one. A dialog's close event can arrive after the next dialog has opened.
 */
export function endAdding(addition: Addition): void {
    if (current === addition) current = null;
}
