// Long runs that check that file descriptors, threads, memory and the Raft log stay bounded.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../shell.mjs';

/** @typedef {{ descriptors: number, threads: number, memory: number, log: number }} Usage  Memory and log in MB. */
/** @typedef {import('../cluster.mjs').Node} Node */

/** The allowed growth of each value after the first fifth of the run. @type {Usage} */
const GROWTH = { descriptors: 50, threads: 4, memory: 150, log: 200 };

/** @type {import('../scenarios.mjs').Scenarios} */
export const soak = { soak: last(20, 50), 'soak-fast': last(9, 200) };

/** @param {number} minutes @param {number} rate @returns {import('../scenarios.mjs').Scenario} */
function last(minutes, rate) {
    return {
        about: `${minutes} minutes of ${rate} transfers per second. Descriptors, threads, memory and the Raft log stay bounded.`,
        rate,
        async run(s) {
            /** @type {Usage[]} */
            let first = [];
            for (let minute = 1; minute <= minutes; minute++) {
                await s.runFor(60);
                const now = s.cluster.nodes.map(usage);
                s.log(`minute ${minute}: ${now.map((one) => JSON.stringify(one)).join(' ')}`);
                if (minute === Math.ceil(minutes / 5)) first = now;
            }
            for (const [i, one] of s.cluster.nodes.map(usage).entries()) {
                for (const name of /** @type {(keyof Usage)[]} */ (Object.keys(GROWTH))) {
                    const [before, now] = [first[i][name], one[name]];
                    s.expect(now <= before + GROWTH[name], `node${i + 1}: ${name} grew from ${before} to ${now}`);
                }
            }
        },
    };
}

/** @param {Node} node @returns {Usage} */
function usage(node) {
    const process = `/proc/${node.process?.pid}`;
    const status = readFileSync(`${process}/status`, 'utf8');
    const value = (/** @type {string} */ name) => Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)?.[1]);
    return {
        descriptors: readdirSync(`${process}/fd`).length,
        threads: value('Threads'),
        memory: Math.round(value('RssAnon') / 1024),
        log: Number(run(['du', '-sm', join(node.folder, 'raft-wal')]).split('\t')[0]),
    };
}
