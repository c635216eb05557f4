// Tracks the progress and the error of a form or a button.
import { errorMessage, submitPayment } from './api';
import { toast } from './feedback.svelte';
import { t } from './i18n.svelte';
import { refresh } from './session';
import type { Progress } from './types';

export class Action {
    busy = $state(false);
    /** The reason why a payment is delayed, while it is. */
    pending = $state('');
    error = $state('');
    /** True after the user has left the form. An error is then shown as a toast. */
    abandoned = false;

    /** Runs `work` unless the action is busy. Returns its result, or undefined after an error. */
    async run<T>(work: () => Promise<T>): Promise<T | undefined> {
        if (this.busy) {
            return undefined;
        }
        [this.busy, this.error] = [true, ''];
        try {
            return await work();
        } catch (error) {
            this.error = errorMessage(error);
            if (this.abandoned) {
                toast(this.error, 'bad');
            }
            return undefined;
        } finally {
            [this.busy, this.pending] = [false, ''];
        }
    }

    /** Submits a request that moves coins. Returns the payment if it is done or proposed, or else undefined. */
    pay<T extends Progress = Progress>(path: string, body: object) {
        return this.run(async () => {
            const payment = await submitPayment<T>(path, body, (reason) => {
                this.pending = `${t('payment.pending')} ${errorMessage(reason)}`;
            });
            void refresh();
            if (payment.state === 'failed') {
                throw new Error(payment.failure || t('payment.failed'));
            }
            return payment;
        });
    }
}
