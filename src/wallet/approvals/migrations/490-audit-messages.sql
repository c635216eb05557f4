-- The ID and the arguments of the description. `deed` keeps its English text.
ALTER TABLE deeds ADD COLUMN message TEXT NOT NULL DEFAULT '';
