// The actions of a run in which otento-fleet, instead of the operator, keeps the nodes running.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} FleetOperator
 * @property {string} dir  The fleet's folder.
 * @property {string} fork  The fork that every node must have.
 * @property {(...words: string[]) => Promise<any>} fleet  Runs a subcommand of otento-fleet that must succeed.
 * @property {(...words: string[]) => Promise<string>} otento  Runs a subcommand of otento that must succeed.
 * @property {() => Promise<{ name: string, rpc: string }[]>} nodes  Waits until the fleet is settled, and returns its nodes.
 */

/** @typedef {import('../random.mjs').Random} Random */
/** @typedef {{ about: string, weight: number, run: (operator: FleetOperator, random: Random) => Promise<void> }} FleetAction */

/** Returns an action that runs a subcommand for one node. @param {string} command @returns {FleetAction} */
const onOneNode = (command) => ({
    about: `runs otento-fleet ${command}`,
    weight: 2,
    run: async (operator, random) => { await operator.fleet(command, random.pick(await operator.nodes()).name, '--wait'); },
});

/** @type {Record<string, FleetAction>} */
export const fleetActions = {
    'fleet-replace': onOneNode('replace'),
    'fleet-restart': onOneNode('restart'),
    'fleet-kill': {
        about: 'kills a node of the fleet',
        weight: 2,
        async run(operator, random) {
            await operator.nodes();
            const { nodes } = JSON.parse(readFileSync(join(operator.dir, 'fleet.json'), 'utf8'));
            process.kill(random.pick(nodes).process.pid, 'SIGKILL');
        },
    },
    'fleet-fork': {
        about: 'activates a fork in the fleet, with otento fork or with the genesis files',
        weight: 2,
        async run(operator, random) {
            if (operator.fork === 'osaka') return;
            const nodes = await operator.nodes();
            operator.fork = 'osaka';
            if (random.below(2) === 0) {
                await operator.otento('fork', 'schedule', join(operator.dir, nodes[0].name), '--fork', 'osaka', '--now', '--confirm');
                return;
            }
            await operator.fleet('down');
            const path = join(operator.dir, 'osaka.json');
            const genesis = JSON.parse(readFileSync(join(operator.dir, nodes[0].name, 'geth/genesis.json'), 'utf8'));
            writeFileSync(path, JSON.stringify({ ...genesis, config: { ...genesis.config, osakaTime: Math.floor(Date.now() / 1000) + 1 } }));
            for (const { name } of nodes) await operator.otento('--datadir', join(operator.dir, name), 'init', path);
            await operator.fleet('up');
        },
    },
};
