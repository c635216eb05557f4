// All operator actions by name.
import { dataActions } from './data-actions.mjs';
import { memberActions } from './member-actions.mjs';
import { orderingActions } from './ordering-actions.mjs';
import { processActions } from './process-actions.mjs';
import { ruleActions } from './rule-actions.mjs';

/**
 * @typedef {object} Action
 * @property {string} about
 * @property {number} weight  How often the action is drawn, relative to the others.
 * @property {boolean} [withPreviousRelease]  The action may run while nodes of the previous release remain. Before any other
 *     action, those nodes are upgraded, because they have the faults that the explorer looks for.
 * @property {(operator: import('./operator.mjs').Operator, random: import('../random.mjs').Random) => Promise<void>} run
 */

/** @type {Record<string, Action>} */
export const actions = { ...processActions, ...memberActions, ...dataActions, ...orderingActions, ...ruleActions };
