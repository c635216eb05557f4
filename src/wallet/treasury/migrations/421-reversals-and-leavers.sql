-- The description and the parameters of a proposal that another module carries out.
ALTER TABLE proposals ADD COLUMN description TEXT NOT NULL DEFAULT '';
CREATE TABLE proposal_details(
    proposal TEXT NOT NULL,
    name TEXT NOT NULL,
    value TEXT NOT NULL,
    PRIMARY KEY(proposal, name)
);
CREATE INDEX proposals_kind ON proposals(kind);

-- Identifies the reversed payment, even if a ledger restore has given it another transaction.
ALTER TABLE reversals ADD COLUMN original TEXT NOT NULL DEFAULT '';
-- The latest attempt: its number, its payment and its administrator.
ALTER TABLE reversals ADD COLUMN attempt BIGINT NOT NULL DEFAULT 0;
ALTER TABLE reversals ADD COLUMN payment TEXT NOT NULL DEFAULT '';
ALTER TABLE reversals ADD COLUMN person TEXT NOT NULL DEFAULT '';
-- The users who sent and received the reversed payment, and its amount.
ALTER TABLE reversals ADD COLUMN sender TEXT NOT NULL DEFAULT '';
ALTER TABLE reversals ADD COLUMN receiver TEXT NOT NULL DEFAULT '';
ALTER TABLE reversals ADD COLUMN amount TEXT NOT NULL DEFAULT '';
CREATE INDEX reversals_original ON reversals(original);
CREATE INDEX reversals_payment ON reversals(payment);
CREATE INDEX reversals_pending ON reversals(payment) WHERE state = 'sending';
CREATE INDEX payments_reversing ON payments(id)
    WHERE category = 'reversal' AND kind <> 'bonus' AND state <> 'done';

-- The transaction's hash. The table `entries` has no index for it, so a reversal finds the block here.
ALTER TABLE lost_transactions ADD COLUMN tx TEXT NOT NULL DEFAULT '';
CREATE INDEX lost_transactions_hash ON lost_transactions(tx);

-- The attempts to burn a leaver's coins: their number, the pending payment, and the next check.
ALTER TABLE leavers ADD COLUMN attempts BIGINT NOT NULL DEFAULT 0;
ALTER TABLE leavers ADD COLUMN payment TEXT NOT NULL DEFAULT '';
ALTER TABLE leavers ADD COLUMN due_ms BIGINT NOT NULL DEFAULT 0;
CREATE INDEX leavers_due ON leavers(due_ms);
