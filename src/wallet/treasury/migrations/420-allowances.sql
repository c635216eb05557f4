-- The allowance schedule, in a single row. treasury/schedule.hpp describes the columns.
CREATE TABLE allowance_schedule(
    frequency TEXT NOT NULL DEFAULT 'off',  -- 'off', 'weekly' or 'monthly'.
    amount TEXT NOT NULL DEFAULT '0',
    first_day BIGINT NOT NULL DEFAULT 0,    -- Days are numbers such as 20270131.
    renewal_day BIGINT NOT NULL DEFAULT 0,
    renews_ms BIGINT NOT NULL DEFAULT 0,
    time_zone TEXT NOT NULL DEFAULT '',
    renewed_ms BIGINT NOT NULL DEFAULT 0,
    renewals BIGINT NOT NULL DEFAULT 0,
    payment TEXT NOT NULL DEFAULT '',
    failure TEXT NOT NULL DEFAULT '',
    retry_ms BIGINT NOT NULL DEFAULT 0,
    -- The progress of the expiry reminders: the last period that is complete, the last user who
    -- was checked, and the time until which one wallet instance checks the next users.
    reminded_day BIGINT NOT NULL DEFAULT 0,
    reminded_person TEXT NOT NULL DEFAULT '',
    reminding_ms BIGINT NOT NULL DEFAULT 0
);
INSERT INTO allowance_schedule(frequency) VALUES ('off');

-- Allowances that differ from the default. One of `department` and `person` is ''.
CREATE TABLE allowance_overrides(
    person TEXT NOT NULL,
    department TEXT NOT NULL,
    amount TEXT NOT NULL,
    PRIMARY KEY(person, department)
);

-- What the wallet last did to an allowance by itself. The key is the address, because a user whom
-- a database restore lost gets the same address again.
CREATE TABLE allowance_grants(
    address TEXT PRIMARY KEY,
    first_day BIGINT NOT NULL,  -- The period for which `amount` was granted, or 0.
    amount TEXT NOT NULL,
    revoked BIGINT NOT NULL,    -- 1 if the allowance was removed because the user was disabled.
    changes BIGINT NOT NULL,    -- The number of changes, which makes each idempotency key unique.
    payment TEXT NOT NULL
);

-- The grants and revocations whose result has not been read yet.
CREATE TABLE allowance_batches(
    payment TEXT PRIMARY KEY,
    people TEXT NOT NULL,  -- User IDs, separated by spaces.
    size BIGINT NOT NULL
);

-- The users whose allowance may need a change. A user can appear several times, so that adding a
-- row never waits for a lock.
CREATE TABLE allowance_queue(
    person TEXT NOT NULL,
    -- 0 if the user is due, 1 while an earlier change is pending, and 2 after a failure.
    waiting BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX allowance_queue_order ON allowance_queue(waiting, person);
CREATE INDEX allowance_queue_person ON allowance_queue(person);

-- These triggers notice joiners and leavers, whichever route creates, enables or disables them.
@sqlite CREATE TRIGGER people_joined AFTER INSERT ON people WHEN NEW.active = 1
    BEGIN INSERT INTO allowance_queue(person) VALUES (NEW.id); END;
@sqlite CREATE TRIGGER people_toggled AFTER UPDATE OF active ON people WHEN NEW.active <> OLD.active
    BEGIN INSERT INTO allowance_queue(person) VALUES (NEW.id); END;
@postgres CREATE FUNCTION queue_allowance() RETURNS trigger LANGUAGE plpgsql
    AS 'BEGIN INSERT INTO allowance_queue(person) VALUES (NEW.id); RETURN NULL; END';
@postgres CREATE TRIGGER people_joined AFTER INSERT ON people
    FOR EACH ROW WHEN (NEW.active = 1) EXECUTE FUNCTION queue_allowance();
@postgres CREATE TRIGGER people_toggled AFTER UPDATE OF active ON people
    FOR EACH ROW WHEN (NEW.active <> OLD.active) EXECUTE FUNCTION queue_allowance();

-- 1 once the allowance job has checked whether the transaction is one of its own.
ALTER TABLE lost_transactions ADD COLUMN examined BIGINT NOT NULL DEFAULT 0;
CREATE INDEX lost_transactions_order ON lost_transactions(sender, examined, block, log_index);
