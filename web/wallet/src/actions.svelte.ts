// Runs, confirms and describes the actions of administrators.
import { errorMessage, submitPayment, wallet } from './api.svelte';
import { t, type MessageKey } from './messages.svelte';

/** Adds thousands separators. It works on the string, because a JavaScript number would lose digits. */
export const groupDigits = (amount: string) =>
    amount.replace(/^\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));

/** Returns an amount with the coin's symbol, as text. */
export const coins = (amount: string) => `${groupDigits(amount)} ${wallet.start?.coin.symbol ?? ''}`;

/** The question that Confirmation.svelte shows, if there is one. */
export const confirmation = $state<{ open: { question: string; answer: (confirmed: boolean) => void } | null }>({
    open: null,
});

/** Asks a question in a dialog, and resolves to true if the user confirms it. */
export const ask = (question: string) =>
    new Promise<boolean>((answer) => {
        confirmation.open?.answer(false);
        confirmation.open = { question, answer };
    });

/** The progress and result of the actions in one section of a page. */
export class Activity {
    busy = $state(false);
    status = $state('');
    failed = $state(false);
    readonly #after: () => void;

    /** `after` is called when an action has ended, whatever its result. */
    constructor(after: () => void = () => {}) {
        this.#after = after;
    }

    /** Runs `work` and shows the text that it returns, or its error. With a `question`, it asks first. */
    async run(work: () => Promise<string>, question = '') {
        if (this.busy || (question && !(await ask(question)))) return;
        [this.busy, this.status, this.failed] = [true, t('sending'), false];
        try {
            this.status = await work();
        } catch (error) {
            this.fail(error);
        }
        this.busy = false;
        this.#after();
    }

    /** Runs a request to an administrator's route that results in a payment or a proposal. */
    submit(route: string, body: object, question = '') {
        return this.run(async () => {
            const { state, failure } = await submitPayment(`/api/admin/${route}`, body, (reason) => {
                this.status = `${t('sending')} ${reason}`;
            });
            if (state === 'failed') throw new Error(failure);
            return t(state === 'proposed' ? 'proposed' : 'done');
        }, question);
    }

    fail(error: unknown) {
        [this.status, this.failed] = [`${t('failed')}: ${errorMessage(error)}`, true];
    }
}

/** The fields that proposals and audit events share. */
export interface ActionDetails {
    to: string;
    toEmail: string;
    amount: string;
    people: number;
    note: string;
}

/** Describes a proposed or recorded action in the selected language. */
export function describeAction(kind: string, { to, toEmail, amount, people, note }: ActionDetails) {
    const user = toEmail ? `${to} (${toEmail})` : to;
    const text = t(`action_${kind}` as MessageKey, { user, amount: coins(amount), people, note });
    return note && ['mint', 'burn'].includes(kind) ? `${text}: ${note}` : text;
}
