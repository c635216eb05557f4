-- The catalogue of rewards.
CREATE TABLE rewards(
    id TEXT PRIMARY KEY,
    name TEXT NOT NULL,
    description TEXT NOT NULL,
    emoji TEXT NOT NULL,
    picture TEXT NOT NULL,  -- A hash in the table `images`, or ''.
    price TEXT NOT NULL,
    stock BIGINT NOT NULL,  -- The number of items that are left, or -1 for no limit.
    active BIGINT NOT NULL,
    created_ms BIGINT NOT NULL
);
CREATE INDEX rewards_order ON rewards(created_ms, id);

CREATE TABLE redemptions(
    id TEXT PRIMARY KEY,
    person TEXT NOT NULL,
    idempotency_key TEXT NOT NULL,
    reward TEXT NOT NULL,
    reward_name TEXT NOT NULL,  -- The name, emoji and price at the time of the redemption.
    reward_emoji TEXT NOT NULL,
    price TEXT NOT NULL,
    note TEXT NOT NULL,
    payment TEXT NOT NULL,            -- The burn.
    status TEXT NOT NULL,             -- The status that the other columns were last updated for.
    holds_item BIGINT NOT NULL,       -- 1 while an item is deducted from the reward's stock.
    refund_reference TEXT NOT NULL,   -- The reference that all attempts at the refund share.
    refund TEXT NOT NULL DEFAULT '',  -- The mint of the latest attempt.
    refund_attempts BIGINT NOT NULL DEFAULT 0,
    refund_key TEXT NOT NULL DEFAULT '',  -- The idempotency key of the latest attempt.
    refunded_by TEXT NOT NULL DEFAULT '',
    reason TEXT NOT NULL DEFAULT '',
    created_ms BIGINT NOT NULL,
    -- Each of these is 0 until the wallet has seen that it happened.
    paid_ms BIGINT NOT NULL DEFAULT 0,
    fulfilled_ms BIGINT NOT NULL DEFAULT 0,
    refunded_ms BIGINT NOT NULL DEFAULT 0,
    UNIQUE(person, idempotency_key)
);
CREATE INDEX redemptions_order ON redemptions(created_ms, id);
CREATE INDEX redemptions_person ON redemptions(person, created_ms, id);
CREATE INDEX redemptions_status ON redemptions(status, created_ms, id);
CREATE INDEX redemptions_paid ON redemptions(paid_ms);
CREATE INDEX redemptions_refunded ON redemptions(refunded_ms);
CREATE INDEX redemptions_refund_reference ON redemptions(refund_reference);

-- Requests for coins. `person` receives them.
CREATE TABLE payment_requests(
    id TEXT PRIMARY KEY,
    person TEXT NOT NULL,
    payer TEXT NOT NULL,  -- A user ID, or '' if any user may pay.
    amount TEXT NOT NULL,
    note TEXT NOT NULL,
    reusable BIGINT NOT NULL,
    reference TEXT NOT NULL,           -- Single-use only: the reference that all attempts share.
    payment TEXT NOT NULL DEFAULT '',  -- Single-use only: the latest attempt.
    attempts BIGINT NOT NULL DEFAULT 0,
    times_paid BIGINT NOT NULL DEFAULT 0,  -- Reusable only: the successful payments that are counted.
    canceled BIGINT NOT NULL DEFAULT 0,
    closed BIGINT NOT NULL DEFAULT 0,  -- 1 once it no longer counts toward the limit of open requests.
    created_ms BIGINT NOT NULL
);
CREATE INDEX payment_requests_person ON payment_requests(person, created_ms, id);
CREATE INDEX payment_requests_payer ON payment_requests(payer, created_ms, id);
CREATE INDEX payment_requests_open ON payment_requests(person, closed);

-- The payments that users have made for requests.
CREATE TABLE request_payments(
    person TEXT NOT NULL,
    idempotency_key TEXT NOT NULL,
    request TEXT NOT NULL,
    payment TEXT NOT NULL,
    counted BIGINT NOT NULL,  -- 1 once `times_paid` includes the payment's result.
    PRIMARY KEY(person, idempotency_key)
);
CREATE INDEX request_payments_uncounted ON request_payments(request) WHERE counted = 0;
