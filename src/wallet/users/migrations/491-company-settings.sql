-- The settings that have no column in `company`, with an empty subject. A row whose subject is the
-- ID of a company value holds that value's name in the language `name`.
CREATE TABLE company_settings(
    name TEXT NOT NULL, subject TEXT NOT NULL, value TEXT NOT NULL, PRIMARY KEY(name, subject));
