-- The users who joined, were enabled or changed department while an approval limit was set. If their
-- next scheduled allowance is higher than their last, the difference counts against the limit.
CREATE TABLE allowance_raises(
    person TEXT PRIMARY KEY,
    wanted TEXT NOT NULL DEFAULT '',     -- The allowance that waits for an approval, or ''.
    increase TEXT NOT NULL DEFAULT '0',  -- The part of it that counts against the limit.
    proposal TEXT NOT NULL DEFAULT '',   -- The proposal that asks for it, or '' if none was made.
    approved TEXT NOT NULL DEFAULT '0',  -- The allowance that was approved last.
    -- A change of the schedule whose total includes this user's allowance, or ''.
    covered_by TEXT NOT NULL DEFAULT ''
);
CREATE INDEX allowance_raises_waiting ON allowance_raises(proposal) WHERE wanted <> '';

-- A user who waits gets another check after a change of department, so that change queues them.
@sqlite CREATE TRIGGER raises_user_added AFTER INSERT ON people
    WHEN EXISTS (SELECT 1 FROM marks WHERE name = 'limit' AND value <> '') BEGIN
    INSERT INTO allowance_raises(person) VALUES (NEW.id)
    ON CONFLICT (person) DO UPDATE SET covered_by = ''; END;
@sqlite CREATE TRIGGER raises_user_changed AFTER UPDATE OF department, active ON people
    WHEN (NEW.department <> OLD.department OR NEW.active <> OLD.active)
     AND EXISTS (SELECT 1 FROM marks WHERE name = 'limit' AND value <> '') BEGIN
    INSERT INTO allowance_queue(person)
    SELECT person FROM allowance_raises WHERE person = NEW.id AND wanted <> '';
    INSERT INTO allowance_raises(person) VALUES (NEW.id)
    ON CONFLICT (person) DO UPDATE SET covered_by = '', wanted = ''; END;

@postgres CREATE FUNCTION note_allowance_raise() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN
    IF EXISTS (SELECT 1 FROM marks WHERE name = ''limit'' AND value <> '''') THEN
        INSERT INTO allowance_queue(person)
        SELECT person FROM allowance_raises WHERE person = NEW.id AND wanted <> '''';
        INSERT INTO allowance_raises(person) VALUES (NEW.id)
        ON CONFLICT (person) DO UPDATE SET covered_by = '''', wanted = '''';
    END IF;
    RETURN NULL; END';
@postgres CREATE TRIGGER raises_user_added AFTER INSERT ON people
    FOR EACH ROW EXECUTE FUNCTION note_allowance_raise();
@postgres CREATE TRIGGER raises_user_changed AFTER UPDATE OF department, active ON people
    FOR EACH ROW WHEN (NEW.department <> OLD.department OR NEW.active <> OLD.active)
    EXECUTE FUNCTION note_allowance_raise();
