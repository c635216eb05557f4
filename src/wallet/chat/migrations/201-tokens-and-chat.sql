-- 0 means that the token never expires, which applies to the tokens of earlier releases.
ALTER TABLE tokens ADD COLUMN expires_ms BIGINT NOT NULL DEFAULT 0;
CREATE INDEX sessions_expiry ON sessions(expires_ms);

-- The name of the chat account, and the time of the link. Both are unknown for earlier links.
ALTER TABLE chats ADD COLUMN label TEXT NOT NULL DEFAULT '';
ALTER TABLE chats ADD COLUMN created_ms BIGINT NOT NULL DEFAULT 0;
CREATE INDEX chats_person ON chats(person);

-- Chat commands whose bonus was still pending when the wallet had to respond.
CREATE TABLE chat_replies(
    payment TEXT PRIMARY KEY,
    url TEXT NOT NULL,           -- The command's response URL.
    announcement TEXT NOT NULL,  -- The text to post if the bonus is confirmed.
    due_ms BIGINT NOT NULL,      -- The earliest time of the next attempt.
    expires_ms BIGINT NOT NULL
);
