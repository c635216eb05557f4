// Checks the model of the ECS scheduler against the rules that its header cites.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { afterHealthCheck, failureThreshold, isListed, nextAction } from '../support/aws/scheduler.mjs';

const SERVICE = { desired: 3, minimumPercent: 100, maximumPercent: 134, graceSeconds: 100, rebalancing: true,
    zones: ['a', 'b', 'c'], revision: 1 };
const task = (id, more = {}) => ({ id, zone: id[0], revision: 1, startedAt: 0, health: 'HEALTHY', failures: 0, ...more });
const three = (more) => ['a', 'b', 'c'].map((id) => task(id, more));
const next = (tasks, service = {}, { now = 1000, chance = 0 } = {}) =>
    nextAction({ ...SERVICE, ...service }, tasks, now, () => chance);
const UPGRADE = { revision: 2, previous: 1 };

test('it starts the desired number of tasks, each in the emptiest zone', () => {
    assert.equal(next([task('a'), task('c')]).start.zone, 'b');
    assert.equal(next([task('a'), task('c')], { zones: ['a', 'c'] }).start.zone, 'a');
    assert.equal(next(three()), undefined);
});

test('a deployment starts one extra task and stops an old one only when that is healthy', () => {
    assert.equal(next(three(), UPGRADE).start.revision, 2);
    assert.equal(next([...three(), task('a2', { revision: 2, health: 'UNKNOWN' })], UPGRADE), undefined);
    assert.deepEqual(next([...three(), task('b2', { revision: 2 })], UPGRADE), { stop: 'b', reason: 'deployment' });
});

test('the maximum is rounded down, so a deployment can be impossible', () => {
    assert.equal(next(three(), { ...UPGRADE, maximumPercent: 133 }), undefined);
    assert.equal(next([task('a')], { ...UPGRADE, desired: 1 }), undefined);
});

test('a deployment replaces lost and unhealthy old tasks with the old revision', () => {
    const starting = task('c2', { revision: 2, health: 'UNKNOWN' });
    assert.equal(next([task('a'), starting], UPGRADE).start.revision, 1);
    assert.equal(next([task('a', { health: 'UNHEALTHY' }), task('b'), starting], UPGRADE).start.revision, 1);
});

test('failed checks count only after the start period, or after a success', () => {
    const check = { retries: 2, startPeriod: 300 };
    const fail = (one, now) => ({ ...one, ...afterHealthCheck(one, false, now, check) });
    assert.equal(fail(fail(task('a', { health: 'UNKNOWN' }), 10), 20).health, 'UNKNOWN');
    assert.equal(fail(fail(task('a', { health: 'UNKNOWN' }), 300), 330).health, 'UNHEALTHY');
    assert.equal(fail(task('a'), 10).health, 'HEALTHY');
    assert.equal(fail(fail(task('a'), 10), 20).health, 'UNHEALTHY');
});

test('an unhealthy task is replaced after the grace period, even if it is protected', () => {
    const tasks = [task('a', { health: 'UNHEALTHY', protected: true }), task('b'), task('c')];
    assert.equal(next(tasks, {}, { now: 99 }), undefined);
    assert.deepEqual(next(tasks).start, { revision: 1, zone: 'a', replaces: 'a' });
    const withReplacement = (health, chance) => next([...tasks, task('a2', { replaces: 'a', health })], {}, { chance });
    assert.equal(withReplacement('UNKNOWN'), undefined);
    assert.equal(withReplacement('HEALTHY').stop, 'a');
    assert.deepEqual([0, 0.9].map((chance) => withReplacement('UNHEALTHY', chance).stop), ['a', 'a2']);
});

test('without room for a replacement, an unhealthy task is stopped first', () => {
    assert.equal(next(three({ health: 'UNHEALTHY' }), { maximumPercent: 100 }, { chance: 0.5 }).stop, 'b');
});

test('protection holds back deployments and scale-in', () => {
    assert.equal(next([...three({ protected: true }), task('a2', { revision: 2 })], UPGRADE), undefined);
    assert.equal(next([task('a', { protected: true }), task('a2'), task('b'), task('c')]).stop, 'a2');
    assert.equal(next(three({ protected: true }), { desired: 0 }), undefined);
});

test('rebalancing starts a task before it stops one', () => {
    const tasks = [task('a'), task('a2'), task('b')];
    assert.equal(next(tasks, { rebalancing: false }), undefined);
    assert.deepEqual(next(tasks).start, { revision: 1, zone: 'c', replaces: 'a' });
    assert.equal(next([...tasks, task('c', { replaces: 'a', health: 'UNKNOWN' })]), undefined);
    assert.equal(next([...tasks, task('c', { replaces: 'a' })]).stop, 'a');
});

test('a task that outlived an earlier replacement can be rebalanced', () => {
    const tasks = [task('a'), task('a2'), task('b', { replaces: 'a' })];
    assert.equal(next([...tasks, task('c', { replaces: 'a', health: 'UNKNOWN' })]), undefined);
});

test('stopped tasks are forgotten after an hour, and three failures end a small deployment', () => {
    assert.deepEqual([3610, 3611].map((now) => isListed(task('a', { stoppedAt: 10 }), now)), [true, false]);
    assert.deepEqual([1, 3, 9, 1000].map(failureThreshold), [3, 3, 5, 200]);
});
