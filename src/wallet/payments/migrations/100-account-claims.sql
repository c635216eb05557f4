-- Addresses that a user would have received under another of their identities. If such an address
-- holds coins after a database restore, the wallet moves them to the user.
CREATE TABLE account_claims(
    address TEXT PRIMARY KEY,
    owner TEXT NOT NULL,       -- The account ID from which the key was derived.
    sealed_key TEXT NOT NULL,
    person TEXT NOT NULL       -- The user who has proven the identity.
);
