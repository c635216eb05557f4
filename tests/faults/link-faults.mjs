// Injects and heals random network faults in the background while a scenario runs.
import { Random } from './random.mjs';

export class LinkFaults {
    #running = true;
    #ended;

    /** @param {import('./context.mjs').ScenarioContext} context */
    constructor(context) {
        // A separate generator keeps the scenario's choices independent of timing.
        this.#ended = this.#go(context, new Random(context.random.below(1e9)));
    }

    /** @param {import('./context.mjs').ScenarioContext} s @param {Random} random */
    async #go(s, random) {
        while (this.#running) {
            const [one, other] = random.shuffle(s.members);
            if (other) {
                random.pick([
                    () => s.cut([one], [other]),
                    () => s.dropIncoming([one], [other]),
                    () => s.slow(s.ids, 30, 20),
                    () => s.lose(10),
                ])();
            }
            await s.runFor(random.between(1, 5));
            s.heal();
            await s.runFor(random.between(0.5, 2));
        }
    }

    async end() {
        this.#running = false;
        await this.#ended;
    }
}
