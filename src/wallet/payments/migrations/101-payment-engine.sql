-- The index of the transaction's first event within its block.
ALTER TABLE payments ADD COLUMN log_index BIGINT NOT NULL DEFAULT 0;
-- Above 0 if a ledger restore undid the payment. Such payments are sent again in their old order:
-- those of the latest restore first, and then by block and log_index.
ALTER TABLE payments ADD COLUMN replay BIGINT NOT NULL DEFAULT 0;

-- These indexes hold only pending payments, so their size does not grow with the history.
DROP INDEX payments_open;
CREATE INDEX payments_pending ON payments(signer, nonce) WHERE state = 'sending';
CREATE INDEX payments_replay ON payments(replay DESC, block, log_index, created_ms, nonce)
    WHERE state = 'sending' AND replay > 0;

-- These indexes return entries in the order of a page, however many one block has.
DROP INDEX entries_sender;
DROP INDEX entries_receiver;
DROP INDEX entries_kind;
CREATE INDEX entries_sender ON entries(sender, block, position);
CREATE INDEX entries_receiver ON entries(receiver, block, position);
CREATE INDEX entries_bonus ON entries(block, position) WHERE kind = 'bonus';
-- Turns a time range into a range of blocks.
CREATE INDEX entries_time ON entries(at_ms, block);

-- The hashes of blocks on which stored data depends. A different hash means a ledger restore.
CREATE TABLE checkpoints(
    block BIGINT PRIMARY KEY,
    hash TEXT NOT NULL
);

-- The sum of the entries of each address, modulo 2^256. The zero address has minus the supply.
CREATE TABLE balances(
    address TEXT PRIMARY KEY,
    amount TEXT NOT NULL,
    ownerless BIGINT NOT NULL  -- 1 if the address held coins and had no user when last checked.
);
CREATE INDEX balances_ownerless ON balances(address) WHERE ownerless = 1;

-- Successful transactions that have no row in `payments`, usually because of a database restore.
-- A repeated request takes over its transaction from here instead of paying again.
CREATE TABLE lost_transactions(
    ref TEXT NOT NULL,  -- The payment's reference: the last 32 bytes of the call data.
    sender TEXT NOT NULL,
    raw TEXT NOT NULL,
    block BIGINT NOT NULL,
    log_index BIGINT NOT NULL,
    PRIMARY KEY(ref, sender)
);
