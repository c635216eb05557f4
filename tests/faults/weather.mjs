// Injects and heals random network faults in the background while a scenario runs.
import { Chance } from './chance.mjs';

export class Weather {
    #goes = true;
    #ended;

    /** @param {import('./stage.mjs').Stage} stage */
    constructor(stage) {
        // A separate generator keeps the scenario's choices independent of timing.
        this.#ended = this.#go(stage, new Chance(stage.chance.below(1e9)));
    }

    /** @param {import('./stage.mjs').Stage} s @param {Chance} chance */
    async #go(s, chance) {
        while (this.#goes) {
            const [one, other] = chance.shuffle(s.members);
            if (other) {
                chance.pick([
                    () => s.cut([one], [other]),
                    () => s.deafen([one], [other]),
                    () => s.slow(s.ids, 30, 20),
                    () => s.lose(10),
                ])();
            }
            await s.pass(chance.between(1, 5));
            s.heal();
            await s.pass(chance.between(0.5, 2));
        }
    }

    async end() {
        this.#goes = false;
        await this.#ended;
    }
}
