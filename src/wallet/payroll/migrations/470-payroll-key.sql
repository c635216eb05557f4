-- The ID of the payment that sets the run's mint allowance, 'none' if the treasury signs the run's
-- lines, or '' until the queue has decided.
ALTER TABLE payroll_runs ADD COLUMN allowance TEXT NOT NULL DEFAULT '';
