-- A named payroll batch, which pays each person at most once.
CREATE TABLE payroll_batches(
    id TEXT PRIMARY KEY,            -- The hash of the normalized name.
    name TEXT NOT NULL,
    upload TEXT NOT NULL,           -- The hash of the latest upload's lines and message.
    previous_upload TEXT NOT NULL,  -- The upload before it, or ''.
    message TEXT NOT NULL,
    person TEXT NOT NULL,           -- The administrator who made the latest upload.
    people BIGINT NOT NULL,
    total TEXT NOT NULL,
    problems BIGINT NOT NULL,
    at_ms BIGINT NOT NULL
);

-- The content of an upload, which never changes: one row for each person or invalid line.
CREATE TABLE payroll_lines(
    upload TEXT NOT NULL,
    line BIGINT NOT NULL,    -- The first line of the file that names the person.
    person TEXT NOT NULL,    -- '' if the line has a problem.
    email TEXT NOT NULL,
    amount TEXT NOT NULL,    -- The sum of the person's lines.
    summed BIGINT NOT NULL,  -- The number of those lines.
    problem TEXT NOT NULL,
    PRIMARY KEY(upload, line)
);

-- Each confirmation of a batch. Its lines are the admin_operations of the audit event.
CREATE TABLE payroll_runs(
    event TEXT PRIMARY KEY,
    batch TEXT NOT NULL,
    upload TEXT NOT NULL,
    message TEXT NOT NULL,
    person TEXT NOT NULL,      -- The administrator who confirmed or approved it.
    approved BIGINT NOT NULL,  -- 1 if two administrators agreed on its lines.
    recovered BIGINT NOT NULL, -- 1 if it left out lines whose payments only the ledger has.
    at_ms BIGINT NOT NULL
);
CREATE INDEX payroll_runs_batch ON payroll_runs(batch);

-- The payroll payments of releases without batches. Their idempotency key is the request's key, a
-- space and the index of the row, counted from 0.
CREATE TABLE payroll_legacy_payments(
    prefix TEXT NOT NULL,  -- The request's key in lowercase, and the space.
    payment TEXT NOT NULL,
    PRIMARY KEY(prefix, payment)
);
INSERT INTO payroll_legacy_payments(prefix, payment)
SELECT lower(rtrim(p.once, '0123456789')), p.id FROM payments p
WHERE p.signer = 'office' AND p.kind = 'mint' AND p.once NOT LIKE '% '
  AND rtrim(p.once, '0123456789') LIKE '% '
  AND EXISTS (SELECT 1 FROM payments f
              WHERE f.signer = 'office' AND f.once = rtrim(p.once, '0123456789') || '0');
