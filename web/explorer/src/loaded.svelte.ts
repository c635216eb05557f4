// A value that is loaded from the node, with its last error. The previous value stays available during a reload.
import { messageOf } from './node/rpc';

export class Loaded<T> {
    value = $state.raw<T | undefined>(undefined);
    problem = $state('');
    private loading = false;
    private again = false;

    constructor(private readonly read: () => Promise<T>) {}

    load = async (): Promise<void> => {
        this.again = true;
        if (this.loading) return;
        this.loading = true;
        while (this.again) {
            this.again = false;
            try {
                this.value = await this.read();
                this.problem = '';
            } catch (error) {
                this.problem = messageOf(error);
            }
        }
        this.loading = false;
    };
}
