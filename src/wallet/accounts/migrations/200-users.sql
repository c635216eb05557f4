-- Identity, search and merged accounts. index_new_users() fills in the rows of existing users.

-- 1 if the address in `email` was imported or verified. Only such an address attracts money.
ALTER TABLE people ADD COLUMN email_trusted BIGINT NOT NULL DEFAULT 0;
-- For a duplicate, the ID of the account that was kept. That account is never a duplicate itself.
ALTER TABLE people ADD COLUMN merged_into TEXT NOT NULL DEFAULT '';
-- The role that the groups of this identity gave when the identity provider last sent them.
ALTER TABLE people ADD COLUMN group_role TEXT NOT NULL DEFAULT 'user';
UPDATE people SET group_role = role WHERE issuer <> 'employees' AND role <> 'user';
-- The number of chat link codes that the user has used.
ALTER TABLE people ADD COLUMN chat_link_count BIGINT NOT NULL DEFAULT 0;
-- The start of the normalized name in hexadecimal, or '' until the user is indexed.
ALTER TABLE people ADD COLUMN sort_key TEXT NOT NULL DEFAULT '';
-- The normalized name and email address.
ALTER TABLE people ADD COLUMN search_text TEXT NOT NULL DEFAULT '';
CREATE INDEX people_sorted ON people(sort_key, id, search_text);
CREATE INDEX people_merged ON people(merged_into) WHERE merged_into <> '';
CREATE INDEX people_admins ON people(active) WHERE role = 'admin';

-- The normalized email addresses of users. This table replaces `proven_emails`.
CREATE TABLE user_emails(
    email TEXT NOT NULL,
    person TEXT NOT NULL,
    state TEXT NOT NULL,  -- 'current' or 'former' for a trusted address, or else 'unverified'.
    PRIMARY KEY(email, person)
);
CREATE INDEX user_emails_person ON user_emails(person);

-- The search index. Terms are hexadecimal, so that every collation sorts them by their bytes.
@sqlite CREATE TABLE user_terms(term TEXT, person TEXT, PRIMARY KEY(term, person)) WITHOUT ROWID;
@postgres CREATE TABLE user_terms(term TEXT, person TEXT, PRIMARY KEY(term, person));

-- Changes to users that wait for the approval of a second administrator.
CREATE TABLE user_changes(
    id TEXT PRIMARY KEY,
    kind TEXT NOT NULL,    -- 'admin' or 'merge'.
    proposer TEXT NOT NULL,
    person TEXT NOT NULL,  -- The new administrator, or the duplicate.
    target TEXT NOT NULL,  -- The account that a merge keeps, or ''.
    at_ms BIGINT NOT NULL,
    UNIQUE(kind, person, target)
);

-- For each merged duplicate, the time at which to check again whether it holds coins.
CREATE TABLE merge_sweeps(
    person TEXT PRIMARY KEY,
    merged_ms BIGINT NOT NULL,
    due_ms BIGINT NOT NULL
);
CREATE INDEX merge_sweeps_due ON merge_sweeps(due_ms);
