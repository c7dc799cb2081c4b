CREATE TABLE products (id text PRIMARY KEY, name text NOT NULL, cents int NOT NULL CHECK (cents >= 0));

-- A key's offset outlives its product, so that a late upsert cannot restore a deleted row.
-- The CHECK rejects a key that is too long for the index as a data error.
CREATE TABLE product_offsets (
  id text CHECK (length(id) <= 200), kafka_partition int, kafka_offset bigint NOT NULL,
  PRIMARY KEY (id, kafka_partition)
);

CREATE TYPE product_change AS (id text, kafka_partition int, kafka_offset bigint, value jsonb);

-- Separate statements see the rows of a concurrent call that the first one waited for. CTEs do not.
CREATE PROCEDURE apply_product_changes(batch jsonb) LANGUAGE plpgsql AS $$
DECLARE newer product_change[];
BEGIN
  WITH changes AS (SELECT * FROM jsonb_populate_recordset(NULL::product_change, batch)),
  advanced AS (
    INSERT INTO product_offsets AS stored SELECT id, kafka_partition, kafka_offset FROM changes ORDER BY id
    ON CONFLICT (id, kafka_partition) DO UPDATE SET kafka_offset = excluded.kafka_offset
    WHERE stored.kafka_offset < excluded.kafka_offset RETURNING id
  )
  SELECT array_agg(changes) INTO newer FROM changes JOIN advanced USING (id);

  DELETE FROM products WHERE id IN (SELECT id FROM unnest(newer) WHERE value IS NULL);
  INSERT INTO products SELECT id, value->>'name', (value->>'cents')::int FROM unnest(newer) WHERE value IS NOT NULL
  ON CONFLICT (id) DO UPDATE SET name = excluded.name, cents = excluded.cents;
END $$;
