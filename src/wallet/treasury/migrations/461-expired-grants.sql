-- The period in which an administrator expired this user's scheduled allowance by hand, or 0. A user
-- who is enabled again in that period does not get the allowance back.
ALTER TABLE allowance_grants ADD COLUMN expired_day BIGINT NOT NULL DEFAULT 0;

@sqlite CREATE TRIGGER grants_expired AFTER INSERT ON deeds
    WHEN NEW.action = 'period' AND NEW.step = 'did' BEGIN
    UPDATE allowance_grants SET expired_day = first_day WHERE expired_day <> first_day; END;
@postgres CREATE FUNCTION expire_grants() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN
    UPDATE allowance_grants SET expired_day = first_day WHERE expired_day <> first_day;
    RETURN NULL; END';
@postgres CREATE TRIGGER grants_expired AFTER INSERT ON deeds FOR EACH ROW
    WHEN (NEW.action = 'period' AND NEW.step = 'did') EXECUTE FUNCTION expire_grants();
