-- With the type of an entry in these indexes, a filter by type reads only the entries that it
-- returns. Queries must repeat the expression exactly, so history.hpp has it as ENTRY_TYPE.
DROP INDEX entries_sender;
DROP INDEX entries_receiver;
CREATE INDEX entries_sender ON entries(sender, (
    CASE WHEN kind = 'bonus' THEN 1 WHEN kind = 'made' THEN 4
         WHEN receiver = '0x0000000000000000000000000000000000000000' THEN 3
         WHEN sender = '0x0000000000000000000000000000000000000000' THEN 2 ELSE 0 END),
    block, position);
CREATE INDEX entries_receiver ON entries(receiver, (
    CASE WHEN kind = 'bonus' THEN 1 WHEN kind = 'made' THEN 4
         WHEN receiver = '0x0000000000000000000000000000000000000000' THEN 3
         WHEN sender = '0x0000000000000000000000000000000000000000' THEN 2 ELSE 0 END),
    block, position);
