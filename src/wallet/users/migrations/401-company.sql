-- The company's settings, in a single row. company.hpp describes the columns.
CREATE TABLE company(
    coin_name TEXT NOT NULL,  -- '' for the contract's name.
    logo TEXT NOT NULL,
    color TEXT NOT NULL,
    time_zone TEXT NOT NULL,
    language TEXT NOT NULL,
    leaver_balance TEXT NOT NULL  -- 'keep' or 'burn'.
);
INSERT INTO company(coin_name, logo, color, time_zone, language, leaver_balance)
VALUES ('', '', '', 'UTC', 'en', 'keep');

CREATE TABLE company_values(
    id TEXT PRIMARY KEY,
    position BIGINT NOT NULL,
    name TEXT NOT NULL,
    name_ja TEXT NOT NULL
);
INSERT INTO company_values(id, position, name, name_ja)
VALUES ('teamwork', 0, 'Teamwork', 'チームワーク'), ('help', 1, 'Helping out', '助け合い'),
       ('idea', 2, 'Great idea', 'アイデア'), ('customers', 3, 'Customer focus', 'お客様志向');
