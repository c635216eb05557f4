// A model of the ECS service scheduler, as pure functions. All times are in seconds on the model's clock.
//
// Sources, below https://docs.aws.amazon.com/AmazonECS/latest/:
//   [services]     developerguide/ecs_services.html
//   [deployment]   APIReference/API_DeploymentConfiguration.html
//   [health]       APIReference/API_HealthCheck.html
//   [grace]        APIReference/API_CreateService.html (healthCheckGracePeriodSeconds)
//   [breaker]      APIReference/API_ServiceDeploymentCircuitBreaker.html
//   [placement]    developerguide/update-service-parameters.html
//   [rebalancing]  developerguide/service-rebalancing.html
//   [protection]   APIReference/API_UpdateTaskProtection.html
//   [describe]     APIReference/API_DescribeTasks.html
// and [revision]   https://aws.amazon.com/about-aws/whats-new/2025/11/amazon-ecs-service-availability-rolling-deployments
//
// A service is { desired, minimumPercent, maximumPercent, graceSeconds, rebalancing, zones, revision, previous }. `zones`
// lists the zones that work, and `previous` is the last stable revision while a deployment is in progress.
// A task is { id, revision, zone, startedAt, health, failures, stopping, stoppedAt, protected, replaces }.

const FORGOTTEN_AFTER_SECONDS = 3600;

const isHealthy = (task) => task.health === 'HEALTHY';

/** Returns whether the API still lists the task. It lists a stopped task for at least an hour [describe]. */
export const isListed = (task, now) => task.stoppedAt === undefined || now - task.stoppedAt <= FORGOTTEN_AFTER_SECONDS;

/** Returns whether the scheduler counts the task. A task that is stopping no longer holds back its successors. */
export const isLive = (task) => !task.stopping && task.stoppedAt === undefined;

/** Returns the task's `health` and `failures` after one container health check [health]. */
export function afterHealthCheck(task, passed, now, { retries, startPeriod }) {
    if (passed) return { health: 'HEALTHY', failures: 0 };
    const isStarting = task.health === 'UNKNOWN' && now - task.startedAt < startPeriod;
    const failures = isStarting ? 0 : task.failures + 1;
    return { health: failures >= retries ? 'UNHEALTHY' : task.health, failures };
}

/** Returns the number of failed tasks after which the circuit breaker ends a deployment [breaker]. */
export const failureThreshold = (desired) => Math.min(200, Math.max(3, Math.ceil(desired / 2)));

/** Returns whether the service has its desired number of tasks, all healthy and of the current revision. */
export function isSteady(service, tasks) {
    const live = tasks.filter(isLive);
    return live.length === service.desired && live.every((task) => isHealthy(task) && task.revision === service.revision);
}

class Decision {
    constructor(service, tasks, now, random) {
        Object.assign(this, { service, now, random, live: tasks.filter(isLive) });
        // The upper limit is rounded down, and the lower one up [deployment].
        this.hasRoom = this.live.length < Math.floor(service.desired * service.maximumPercent / 100);
        this.minimum = Math.ceil(service.desired * service.minimumPercent / 100);
        this.old = this.live.filter((task) => task.revision !== service.revision);
        this.current = this.live.filter((task) => task.revision === service.revision);
    }

    pick(list) { return list[Math.floor(this.random() * list.length)]; }
    countIn(zone, tasks = this.live) { return tasks.filter((task) => task.zone === zone).length; }
    hasFailed(task) { return task.health === 'UNHEALTHY' && this.now - task.startedAt >= this.service.graceSeconds; }  // [grace]
    /** Returns the newest task that was started to replace `task`. A task can outlive an earlier replacement. */
    replacementOf(task) { return this.live.findLast((other) => other.replaces === task.id); }

    /** Starts a task in the zone that has the fewest [placement]. */
    start(revision, replaces) {
        const peers = this.live.filter((task) => task.revision === revision && task.id !== replaces);
        const [zone] = this.service.zones.toSorted((a, b) => this.countIn(a, peers) - this.countIn(b, peers)
            || this.countIn(a) - this.countIn(b));
        return { start: { revision, zone, replaces } };
    }

    /** Stops one of `tasks` that is not protected [protection], from the zone that has the most [placement]. */
    scaleIn(tasks, reason) {
        const allowed = tasks.filter((task) => !task.protected);
        const preferred = allowed.some((task) => !isHealthy(task)) ? allowed.filter((task) => !isHealthy(task)) : allowed;
        const most = Math.max(...preferred.map((task) => this.countIn(task.zone)));
        const task = this.pick(preferred.filter((one) => this.countIn(one.zone) === most));
        return task && { stop: task.id, reason };
    }

    /** Replaces unhealthy tasks [services], with their own revision [revision]. Protection does not prevent this. */
    replaceUnhealthy() {
        const failed = this.live.filter((task) => this.hasFailed(task));
        const stop = (task) => ({ stop: task.id, reason: 'unhealthy' });
        for (const task of failed) {
            const replacement = this.replacementOf(task);
            if (replacement && isHealthy(replacement)) return stop(task);
            if (replacement && this.hasFailed(replacement)) return stop(this.pick([task, replacement]));
        }
        const waiting = failed.filter((task) => !this.replacementOf(task));
        if (waiting.length === 0) return undefined;
        if (this.hasRoom) return this.start(waiting[0].revision, waiting[0].id);
        return waiting.length === failed.length ? stop(this.pick(failed)) : undefined;
    }

    /** Replaces a task that has ended. While the new revision has not proved healthy, that uses the old one [revision]. */
    fill() {
        const { desired, previous, revision } = this.service;
        if (this.live.length >= desired) return undefined;
        return this.start(previous !== undefined && !this.current.every(isHealthy) ? previous : revision);
    }

    /** Stops an old task once enough new ones are healthy, or else starts a new one [deployment]. */
    deploy() {
        const counted = this.old.length + this.current.filter(isHealthy).length;
        const stop = counted > this.minimum ? this.scaleIn(this.old, 'deployment') : undefined;
        const mayStart = this.hasRoom && this.current.length < this.service.desired;
        return stop ?? (mayStart ? this.start(this.service.revision) : undefined);
    }

    /** Stops surplus tasks. A replacement is not surplus until it is healthy. */
    shrink() {
        const replaced = this.live.filter((task) => this.replacementOf(task));
        const ready = replaced.filter((task) => isHealthy(this.replacementOf(task)));
        if (this.live.length - (replaced.length - ready.length) <= this.service.desired) return undefined;
        return this.scaleIn(this.live, 'scale-in');
    }

    /** Starts a task in the emptiest zone; shrink() then stops one in the fullest [rebalancing]. */
    rebalance() {
        const { rebalancing, zones, revision } = this.service;
        if (!rebalancing || !this.hasRoom || !isSteady(this.service, this.live) || this.live.length === 0) return undefined;
        const counts = zones.map((zone) => this.countIn(zone));
        if (Math.max(...counts) - Math.min(...counts) <= 1) return undefined;
        const fullest = zones[counts.indexOf(Math.max(...counts))];
        return this.start(revision, this.live.find((task) => task.zone === fullest).id);
    }
}

/**
 * Returns the scheduler's next action: { start: { revision, zone, replaces } }, { stop: ID, reason } or undefined.
 * `random` returns numbers in [0, 1) and decides what AWS leaves to chance.
 */
export function nextAction(service, tasks, now, random) {
    const decision = new Decision(service, tasks, now, random);
    if (service.desired === 0) return decision.scaleIn(decision.live, 'scale-in');
    return decision.replaceUnhealthy() ?? decision.fill()
        ?? (decision.old.length > 0 ? decision.deploy() : decision.shrink() ?? decision.rebalance());
}
