-- What the notification pages show. notify/notifications.hpp describes the columns.
CREATE TABLE notifications(
    seq BIGINT PRIMARY KEY,   -- Increases in the order of the commits.
    id TEXT NOT NULL UNIQUE,  -- Derived from the transaction or event, so that each is stored once.
    person TEXT NOT NULL,
    type TEXT NOT NULL,
    actor TEXT NOT NULL,
    subject TEXT NOT NULL,
    amount TEXT NOT NULL,
    category TEXT NOT NULL,
    text TEXT NOT NULL,
    at_ms BIGINT NOT NULL,
    is_read BIGINT NOT NULL
);
CREATE INDEX notifications_person ON notifications(person, seq);

-- A user without a row has the defaults.
CREATE TABLE notification_settings(
    person TEXT PRIMARY KEY,
    email BIGINT NOT NULL DEFAULT 1,
    slack BIGINT NOT NULL DEFAULT 1,
    read_seq BIGINT NOT NULL DEFAULT 0  -- The user has read all notifications up to this one.
);

-- A single row. Each transaction that adds notifications or webhooks locks it.
CREATE TABLE notification_state(
    last_seq BIGINT NOT NULL,
    since_ms BIGINT NOT NULL,    -- Payments that were created up to this time are not announced.
    slack_channel TEXT NOT NULL  -- The channel to which bonuses are posted, or ''.
);
INSERT INTO notification_state(last_seq, since_ms, slack_channel)
SELECT 0, coalesce(max(created_ms), 0), '' FROM payments;

-- The last row of `entries` that was handled, or block -1. Bonuses have a cursor of their own, so
-- that they do not wait behind a payroll.
CREATE TABLE notification_cursors(
    name TEXT PRIMARY KEY,
    block BIGINT NOT NULL,
    position BIGINT NOT NULL,
    at_ms BIGINT NOT NULL
);
INSERT INTO notification_cursors(name, block, position, at_ms)
SELECT 'bonuses', block, position, at_ms FROM entries WHERE kind = 'bonus'
ORDER BY block DESC, position DESC LIMIT 1;
INSERT INTO notification_cursors(name, block, position, at_ms)
SELECT 'transfers', block, position, at_ms FROM entries ORDER BY block DESC, position DESC LIMIT 1;
INSERT INTO notification_cursors(name, block, position, at_ms)
VALUES ('bonuses', -1, 0, 0), ('transfers', -1, 0, 0) ON CONFLICT DO NOTHING;

-- Events that all users get at once have an index of their own, so that no other event waits for them.
DROP INDEX events_unhandled;
CREATE INDEX events_single ON events(at_ms, id) WHERE handled = 0 AND substr(type, 1, 10) <> 'allowance.';
CREATE INDEX events_bulk ON events(at_ms, id) WHERE handled = 0 AND substr(type, 1, 10) = 'allowance.';
CREATE INDEX events_handled ON events(at_ms) WHERE handled = 1;

-- The servers to which messages go: three fixed rows, and one with the ID of each webhook.
CREATE TABLE destinations(
    id TEXT PRIMARY KEY,
    paused_until_ms BIGINT NOT NULL DEFAULT 0,
    failures BIGINT NOT NULL DEFAULT 0,  -- How many attempts in a row found the server unavailable.
    error TEXT NOT NULL DEFAULT '',
    error_ms BIGINT NOT NULL DEFAULT 0
);
INSERT INTO destinations(id) VALUES ('email'), ('slack'), ('slack channel');

-- The outbox of messages. notify/outbox.hpp describes the columns.
CREATE TABLE deliveries(
    id TEXT PRIMARY KEY,
    destination TEXT NOT NULL,
    bulk BIGINT NOT NULL,
    notification BIGINT NOT NULL,
    subject TEXT NOT NULL,
    payload TEXT NOT NULL,
    state TEXT NOT NULL,  -- 'pending', 'sent', 'skipped' or 'failed'.
    attempts BIGINT NOT NULL,
    error TEXT NOT NULL,
    due_ms BIGINT NOT NULL,
    created_ms BIGINT NOT NULL
);
CREATE INDEX deliveries_due ON deliveries(destination, bulk, due_ms) WHERE state = 'pending';
CREATE INDEX deliveries_failed ON deliveries(destination) WHERE state = 'failed';
CREATE INDEX deliveries_age ON deliveries(created_ms);

CREATE TABLE webhooks(
    id TEXT PRIMARY KEY,
    url TEXT NOT NULL,
    topics TEXT NOT NULL,  -- Separated by spaces.
    secret TEXT NOT NULL,  -- The signing key in base64.
    created_ms BIGINT NOT NULL
);
