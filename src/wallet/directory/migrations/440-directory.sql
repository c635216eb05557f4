-- Disabling a user deletes their sessions.
CREATE INDEX sessions_person ON sessions(person);

-- 1 from the time that SCIM enables an account again until its next login. The identity provider
-- may have given the returning employee a new subject, which then claims the account by address.
ALTER TABLE people ADD COLUMN rehired BIGINT NOT NULL DEFAULT 0;
-- 1 if SCIM has changed `email`, and neither a login nor a second administrator has confirmed it.
ALTER TABLE people ADD COLUMN email_unconfirmed BIGINT NOT NULL DEFAULT 0;
-- A change's kind may also be 'address'. Its target is then the new email address.
CREATE INDEX user_changes_target ON user_changes(target);
CREATE INDEX user_changes_person ON user_changes(person);

-- The bearer token for SCIM, in at most one row.
CREATE TABLE scim_tokens(
    hash TEXT PRIMARY KEY,
    person TEXT NOT NULL,  -- The administrator who created the token.
    created_ms BIGINT NOT NULL,
    used_ms BIGINT NOT NULL
);

-- SCIM users. `document` holds the attributes as JSON, and the other texts are copies for lookups.
CREATE TABLE scim_users(
    id TEXT PRIMARY KEY,
    name_key TEXT NOT NULL UNIQUE,  -- The userName in lowercase.
    external_id TEXT NOT NULL,
    document TEXT NOT NULL,
    created_ms BIGINT NOT NULL,
    modified_ms BIGINT NOT NULL,
    person TEXT NOT NULL,
    active BIGINT NOT NULL,         -- The value of `active` that the identity provider last sent.
    group_role TEXT NOT NULL        -- The role that the user's SCIM groups last gave.
);
CREATE INDEX scim_users_order ON scim_users(created_ms, id, modified_ms);
CREATE INDEX scim_users_external ON scim_users(external_id);
CREATE INDEX scim_users_person ON scim_users(person);

-- The values of each SCIM user's `emails`, in lowercase.
CREATE TABLE scim_emails(
    email TEXT NOT NULL,
    id TEXT NOT NULL,
    PRIMARY KEY(email, id)
);
CREATE INDEX scim_emails_user ON scim_emails(id);

-- Deleted SCIM users, by which the wallet recognizes a returning employee.
CREATE TABLE scim_deleted_users(
    id TEXT PRIMARY KEY,
    name_key TEXT NOT NULL,
    external_id TEXT NOT NULL,
    employee_number TEXT NOT NULL,
    person TEXT NOT NULL,
    deleted_ms BIGINT NOT NULL
);
CREATE INDEX scim_deleted_users_name ON scim_deleted_users(name_key);
CREATE INDEX scim_deleted_users_external ON scim_deleted_users(external_id);
CREATE INDEX scim_deleted_users_number ON scim_deleted_users(employee_number);
CREATE INDEX scim_deleted_users_person ON scim_deleted_users(person);

CREATE TABLE scim_groups(
    id TEXT PRIMARY KEY,
    name_key TEXT NOT NULL UNIQUE,  -- The displayName in lowercase.
    external_id TEXT NOT NULL,
    document TEXT NOT NULL,         -- The attributes as JSON, without the members.
    created_ms BIGINT NOT NULL,
    modified_ms BIGINT NOT NULL
);
CREATE INDEX scim_groups_order ON scim_groups(created_ms, id, modified_ms);
CREATE INDEX scim_groups_external ON scim_groups(external_id);

CREATE TABLE scim_members(
    group_id TEXT NOT NULL,
    member TEXT NOT NULL,  -- The ID of a SCIM user.
    PRIMARY KEY(group_id, member)
);
CREATE INDEX scim_members_member ON scim_members(member);
