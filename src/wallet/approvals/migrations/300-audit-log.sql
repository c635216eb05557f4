-- The details of an audit event. audit_log.hpp describes them. They are empty in older events.
ALTER TABLE deeds ADD COLUMN action TEXT NOT NULL DEFAULT '';
ALTER TABLE deeds ADD COLUMN step TEXT NOT NULL DEFAULT '';
ALTER TABLE deeds ADD COLUMN proposer TEXT NOT NULL DEFAULT '';
ALTER TABLE deeds ADD COLUMN target TEXT NOT NULL DEFAULT '';
ALTER TABLE deeds ADD COLUMN amount TEXT NOT NULL DEFAULT '';
ALTER TABLE deeds ADD COLUMN recipients BIGINT NOT NULL DEFAULT 0;
ALTER TABLE deeds ADD COLUMN note TEXT NOT NULL DEFAULT '';
ALTER TABLE deeds ADD COLUMN operations BIGINT NOT NULL DEFAULT 0;
ALTER TABLE deeds ADD COLUMN counted BIGINT NOT NULL DEFAULT 0;
ALTER TABLE deeds ADD COLUMN request TEXT NOT NULL DEFAULT '';
ALTER TABLE deeds ADD COLUMN search_text TEXT NOT NULL DEFAULT '';
CREATE INDEX deeds_time ON deeds(at_ms, id);
CREATE INDEX deeds_request ON deeds(request);

@sqlite CREATE TRIGGER deeds_no_update BEFORE UPDATE ON deeds
    BEGIN SELECT RAISE(ABORT, 'the audit log is append-only'); END;
@sqlite CREATE TRIGGER deeds_no_delete BEFORE DELETE ON deeds
    BEGIN SELECT RAISE(ABORT, 'the audit log is append-only'); END;
@postgres CREATE FUNCTION reject_audit_log_change() RETURNS trigger LANGUAGE plpgsql
    AS 'BEGIN RAISE EXCEPTION ''the audit log is append-only''; END';
@postgres CREATE TRIGGER deeds_append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON deeds
    EXECUTE FUNCTION reject_audit_log_change();

-- The contract calls that carry out an audit event. A payroll's calls wait here as 'queued' until a
-- background job creates their payments.
CREATE TABLE admin_operations(
    event TEXT NOT NULL,       -- The ID of the audit event.
    position BIGINT NOT NULL,  -- The order within the event. For a payroll, the line of the file.
    person TEXT NOT NULL,      -- The recipient of a payroll line, or ''.
    amount TEXT NOT NULL,      -- The total that the call creates, removes or allows.
    attempt BIGINT NOT NULL,   -- For a payroll line, the number of the attempt to pay the person.
    state TEXT NOT NULL,       -- 'queued', 'created' if it has a payment, or 'failed' without one.
    payment TEXT NOT NULL,
    failure TEXT NOT NULL,
    PRIMARY KEY(event, position)
);
CREATE INDEX admin_operations_payment ON admin_operations(payment);
CREATE INDEX admin_operations_open ON admin_operations(state, event, position)
    WHERE state <> 'created';
CREATE INDEX payments_failed ON payments(created_ms) WHERE state = 'failed';

-- A proposal's kind may also be 'grant' or 'payroll'. approvals.hpp describes the columns.
ALTER TABLE proposals ADD COLUMN note TEXT NOT NULL DEFAULT '';
ALTER TABLE proposals ADD COLUMN recipients BIGINT NOT NULL DEFAULT 0;
ALTER TABLE proposals ADD COLUMN recipient_ids TEXT NOT NULL DEFAULT '';

-- Operations that count against the approval limit lock this row, so they run one at a time.
INSERT INTO marks(name, value) VALUES ('admin lock', '');
