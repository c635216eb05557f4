-- Where the user's role comes from: 'wallet', 'login', 'scim' or 'first-admins'.
ALTER TABLE people ADD COLUMN role_source TEXT NOT NULL DEFAULT 'wallet';
UPDATE people SET role_source = 'login'
WHERE role <> 'user' AND role = group_role AND issuer <> 'demo';
UPDATE people SET role_source = 'scim' WHERE role <> 'user' AND EXISTS (
    SELECT 1 FROM scim_users s WHERE s.person = people.id AND s.group_role = people.role);
-- The Unix time of the newest claims about this identity. Older tokens change nothing.
ALTER TABLE people ADD COLUMN claims_s BIGINT NOT NULL DEFAULT 0;
-- When a token last listed the group of a role whose source is 'login'.
ALTER TABLE people ADD COLUMN role_confirmed_ms BIGINT NOT NULL DEFAULT 0;
CREATE INDEX people_login_roles ON people(role_confirmed_ms) WHERE role_source = 'login';

-- 1 if an import or SCIM has supplied `name`. A login then stores its name in `login_name`.
ALTER TABLE people ADD COLUMN named_by_hr BIGINT NOT NULL DEFAULT 0;
ALTER TABLE people ADD COLUMN login_name TEXT NOT NULL DEFAULT '';
UPDATE people SET named_by_hr = 1 WHERE issuer = 'employees' AND name <> email;

-- The employee number that SCIM last sent for the account's owner.
ALTER TABLE people ADD COLUMN employee_number TEXT NOT NULL DEFAULT '';
@sqlite UPDATE people SET employee_number = coalesce((SELECT max(json_extract(document,
    '$."urn:ietf:params:scim:schemas:extension:enterprise:2.0:User".employeeNumber'))
    FROM scim_users WHERE person = people.id), '');
@postgres UPDATE people SET employee_number = coalesce((SELECT max(CAST(document AS json)
    -> 'urn:ietf:params:scim:schemas:extension:enterprise:2.0:User' ->> 'employeeNumber')
    FROM scim_users WHERE person = people.id), '');
UPDATE people SET employee_number = coalesce((SELECT employee_number FROM scim_deleted_users
    WHERE person = people.id ORDER BY deleted_ms DESC LIMIT 1), '') WHERE employee_number = '';
CREATE INDEX people_employee_number ON people(employee_number) WHERE employee_number <> '';
-- `rehired` is now 1 only if the employee number has shown that the same person returns, and 2
-- after any other reactivation.
UPDATE people SET rehired = 2 WHERE rehired = 1;

-- The group's first displayName in lowercase.
ALTER TABLE scim_groups ADD COLUMN first_name_key TEXT NOT NULL DEFAULT '';
UPDATE scim_groups SET first_name_key = name_key;

-- When the user proved the identity. It concerns only an account that had coins by then.
ALTER TABLE account_claims ADD COLUMN proven_ms BIGINT NOT NULL DEFAULT 0;

-- The number of days after which a leaver's coins are burned.
ALTER TABLE company ADD COLUMN leaver_grace_days BIGINT NOT NULL DEFAULT 30;

-- Clients of an existing wallet may depend on the ledger addresses of colleagues.
INSERT INTO marks(name, value) SELECT 'colleague addresses', 'show' WHERE EXISTS (SELECT 1 FROM people);
