-- The details of a profile. `reading` is the pronunciation of the name, such as its kana.
ALTER TABLE people ADD COLUMN department TEXT NOT NULL DEFAULT '';
ALTER TABLE people ADD COLUMN reading TEXT NOT NULL DEFAULT '';
-- The hash of the user's picture in the table `images`, or ''.
ALTER TABLE people ADD COLUMN picture TEXT NOT NULL DEFAULT '';
-- 'en', 'ja', or '' for the company's default language.
ALTER TABLE people ADD COLUMN language TEXT NOT NULL DEFAULT '';
CREATE INDEX people_department ON people(department, active);

-- Uploaded pictures of users, rewards and the company.
CREATE TABLE images(
    hash TEXT PRIMARY KEY,
    media_type TEXT NOT NULL,
    content TEXT NOT NULL  -- In base64.
);

-- What happened outside the ledger, for notifications and webhooks. events.hpp describes the columns.
CREATE TABLE events(
    id TEXT PRIMARY KEY,
    type TEXT NOT NULL,
    person TEXT NOT NULL,
    actor TEXT NOT NULL,
    subject TEXT NOT NULL,
    amount TEXT NOT NULL,
    text TEXT NOT NULL,
    at_ms BIGINT NOT NULL,
    handled BIGINT NOT NULL  -- 1 once its notifications are queued.
);
CREATE INDEX events_unhandled ON events(at_ms, id) WHERE handled = 0;

-- Transactions that an administrator has reversed.
CREATE TABLE reversals(
    tx TEXT PRIMARY KEY,
    state TEXT NOT NULL,  -- 'sending', 'done' or 'failed'.
    reason TEXT NOT NULL
);

-- Users who were disabled, and whose balance has not been dealt with yet.
CREATE TABLE leavers(
    person TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL
);
