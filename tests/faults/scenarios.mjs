// All scenarios by name.
import { archive } from './scenarios/archive.mjs';
import { backups } from './scenarios/backups.mjs';
import { clocks } from './scenarios/clocks.mjs';
import { damages } from './scenarios/damages.mjs';
import { disks } from './scenarios/disks.mjs';
import { fleet } from './scenarios/fleet.mjs';
import { network } from './scenarios/network.mjs';
import { processes } from './scenarios/processes.mjs';
import { soak } from './scenarios/soak.mjs';

/**
 * @typedef {object} Scenario
 * @property {string} about  One line with the fault and the expected outcome.
 * @property {(context: import('./context.mjs').ScenarioContext) => Promise<void>} run
 * @property {number} [nodes]  The number of nodes. The default is 3.
 * @property {string[]} [flags]  Flags for every node.
 * @property {number} [expect]  The value of --bootstrap-expect. The remaining nodes may join later.
 * @property {boolean} [startsEmpty]  If true, the scenario itself starts the nodes and the load.
 * @property {number} [rate]  Transfers per second.
 * @property {number} [heavy]  Additional transfers per second with 120 KB of data each, to fill the logs.
 * @property {{ size: string, under?: string }} [disk]  A tmpfs for each data directory, or for its folder `under`.
 * @property {import('./preload.mjs').Preload} [preload]
 */

/** @typedef {Record<string, Scenario>} Scenarios */

/** @type {Scenarios} */
export const scenarios = { ...processes, ...network, ...disks, ...damages, ...clocks, ...backups, ...archive,
    ...fleet, ...soak };
