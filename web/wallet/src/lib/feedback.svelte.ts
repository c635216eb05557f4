// The toasts and the confirmation dialog, which App.svelte shows on every page.

export interface Question {
    title: string;
    /** Says what will happen. */
    body?: string;
    /** Pairs of a label and a value. */
    facts?: [string, string][];
    /** The label of the confirming button. */
    action: string;
    danger?: boolean;
}

interface Toast {
    id: number;
    text: string;
    tone: 'good' | 'bad';
}

const TOAST_MS = { good: 5000, bad: 10_000 };
const TOASTS_MAX = 3;
let lastToastId = 0;

export const feedback = $state({
    toasts: [] as Toast[],
    question: null as (Question & { answer: (confirmed: boolean) => void }) | null,
});

/** Shows a short message for a few seconds, and announces it to screen readers. */
export function toast(text: string, tone: Toast['tone'] = 'good') {
    const id = ++lastToastId;
    feedback.toasts = [...feedback.toasts, { id, text, tone }].slice(-TOASTS_MAX);
    setTimeout(() => {
        feedback.toasts = feedback.toasts.filter((shown) => shown.id !== id);
    }, TOAST_MS[tone]);
}

/** Asks a question in a dialog, and resolves to true if the user confirms it. */
export const confirm = (question: Question) =>
    new Promise<boolean>((resolve) => {
        feedback.question?.answer(false);
        feedback.question = {
            ...question,
            answer(confirmed) {
                feedback.question = null;
                resolve(confirmed);
            },
        };
    });
