-- The wallet's schema. SQLite and PostgreSQL both accept these statements, which run in this order
-- when the database is created. The files in migrations/ then change the schema.
--
-- Amounts are decimal strings in the coin's smallest unit. Addresses and transaction hashes are
-- hexadecimal with 0x. Columns ending in _ms are Unix milliseconds. Every column named `person`
-- holds a user ID. Table and column names are part of the stored format and must not change.

-- Metadata: key-value pairs, listed in metadata.hpp.
CREATE TABLE IF NOT EXISTS marks(
    name TEXT PRIMARY KEY,
    value TEXT NOT NULL
);

-- Users, and the accounts of the treasury (ID 'office') and of the payroll key (ID 'payroll').
CREATE TABLE IF NOT EXISTS people(
    id TEXT PRIMARY KEY,
    issuer TEXT NOT NULL,      -- The identity provider, or 'employees' for an imported user.
    subject TEXT NOT NULL,     -- The user's ID at the issuer.
    name TEXT NOT NULL,
    email TEXT NOT NULL,
    role TEXT NOT NULL,        -- 'user', 'auditor' or 'admin'.
    active BIGINT NOT NULL,    -- 1 if enabled, 0 if disabled.
    address TEXT NOT NULL UNIQUE,
    sealed_key TEXT NOT NULL,  -- The encrypted private key, or the name of a device key.
    nonce BIGINT NOT NULL,     -- The nonce of the account's next transaction.
    created_ms BIGINT NOT NULL,
    UNIQUE(issuer, subject)
);

-- Email addresses that the identity provider has verified.
CREATE TABLE IF NOT EXISTS proven_emails(
    email TEXT PRIMARY KEY,
    person TEXT NOT NULL
);

-- Browser sessions, keyed by the hash of the cookie value.
CREATE TABLE IF NOT EXISTS sessions(
    hash TEXT PRIMARY KEY,
    person TEXT NOT NULL,
    csrf TEXT NOT NULL,
    expires_ms BIGINT NOT NULL
);

-- The outbox: every signed transaction, stored before it is sent to a node.
CREATE TABLE IF NOT EXISTS payments(
    id TEXT PRIMARY KEY,
    person TEXT NOT NULL,    -- The user who requested the payment.
    once TEXT NOT NULL,      -- The idempotency key.
    wish TEXT NOT NULL,      -- The request hash, which detects reuse of the idempotency key.
    kind TEXT NOT NULL,
    receiver TEXT NOT NULL,  -- A user ID, or '' unless there is exactly one recipient.
    amount TEXT NOT NULL,
    category TEXT NOT NULL,
    note TEXT NOT NULL,
    signer TEXT NOT NULL,    -- The ID of the account whose key signed.
    nonce BIGINT NOT NULL,
    raw TEXT NOT NULL,       -- The signed transaction in hexadecimal.
    tx TEXT NOT NULL UNIQUE,
    state TEXT NOT NULL,     -- 'sending', 'done' or 'failed'.
    failure TEXT NOT NULL,
    block BIGINT NOT NULL,
    created_ms BIGINT NOT NULL,
    UNIQUE(person, once)
);
CREATE INDEX IF NOT EXISTS payments_open ON payments(state, created_ms);
-- Finds a treasury payment by its idempotency key, whichever administrator requested it.
CREATE INDEX IF NOT EXISTS payments_official ON payments(once) WHERE signer = 'office';

-- History: a copy of the contract's Transfer and Bonus events.
CREATE TABLE IF NOT EXISTS entries(
    block BIGINT NOT NULL,
    position BIGINT NOT NULL,  -- The log index within the block.
    tx TEXT NOT NULL,
    kind TEXT NOT NULL,        -- 'transfer', 'bonus', or 'made' for the mint that funds a bonus.
    sender TEXT NOT NULL,
    receiver TEXT NOT NULL,
    amount TEXT NOT NULL,
    category TEXT NOT NULL,
    at_ms BIGINT NOT NULL,
    PRIMARY KEY(block, position)
);
CREATE INDEX IF NOT EXISTS entries_sender ON entries(sender, block);
CREATE INDEX IF NOT EXISTS entries_receiver ON entries(receiver, block);
CREATE INDEX IF NOT EXISTS entries_kind ON entries(kind, block);

-- API tokens, keyed by the hash of the token.
CREATE TABLE IF NOT EXISTS tokens(
    hash TEXT PRIMARY KEY,
    person TEXT NOT NULL,
    name TEXT NOT NULL,
    scopes TEXT NOT NULL,  -- Separated by spaces.
    created_ms BIGINT NOT NULL,
    UNIQUE(person, name)
);

-- Rejected requests, counted by hour, reason and user.
CREATE TABLE IF NOT EXISTS incidents(
    hour BIGINT NOT NULL,  -- Hours since the Unix epoch.
    what TEXT NOT NULL,    -- The reason, as one of the fixed keys in rejections.cpp.
    person TEXT NOT NULL,  -- '' if the user is unknown.
    count BIGINT NOT NULL,
    last_ms BIGINT NOT NULL,
    PRIMARY KEY(hour, what, person)
);

-- Links from chat accounts to users.
CREATE TABLE IF NOT EXISTS chats(
    account TEXT PRIMARY KEY,
    person TEXT NOT NULL
);

-- Operations that wait for the approval of a second administrator.
CREATE TABLE IF NOT EXISTS proposals(
    id TEXT PRIMARY KEY,
    person TEXT NOT NULL,  -- The administrator who made the proposal.
    kind TEXT NOT NULL,    -- 'mint', 'burn' or 'limit'.
    receiver TEXT NOT NULL,
    amount TEXT NOT NULL,
    at_ms BIGINT NOT NULL
);

-- The audit log of administrator actions.
CREATE TABLE IF NOT EXISTS deeds(
    id TEXT PRIMARY KEY,
    person TEXT NOT NULL,
    deed TEXT NOT NULL,  -- A description of the action.
    at_ms BIGINT NOT NULL
);
