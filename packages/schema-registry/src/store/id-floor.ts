/**
 * A restored or in-memory schemas topic lacks IDs that clients may have cached. If the registry
 * issued such an ID again, they would decode records with another schema. New IDs therefore start
 * at a floor that follows the clock.
 *
 * Not protected: a clock that is set back, and IDs that were issued faster than the floor rose.
 */
import {
  INT32_MAX,
  MAX_ID_SUBJECT,
  maxIdRecord,
  parseObject,
  versionRecord,
  versionTombstone,
  type SchemaRecord,
} from "./schema-records.ts";

/** 2026-01-01. */
const CLOCK_START_MS = 1_767_225_600_000;
/** Reached in 2060. A wrong clock must not use up the IDs. */
const CLOCK_SECONDS_MAX = 2 ** 30;
/** About 23 days in milliseconds, which leaves over 100 million IDs above any floor. */
const IN_MEMORY_CYCLE = 2_000_000_000;
/** Keeps the IDs of an in-memory registry apart from those that count from 1. */
const IN_MEMORY_FLOOR_MIN = 1_000_000;

/** Returns the first ID after a restore. It rises by one each second. */
export function restoredIdFloor(restore: {
  maxId: number;
  backupMs: number;
  nowMs: number;
}): number {
  const { maxId, backupMs, nowMs } = restore;
  const secondsSince = (timeMs: number): number =>
    Math.min(Math.max(0, Math.floor((nowMs - timeMs) / 1_000)), CLOCK_SECONDS_MAX);

  // The age counts if imported IDs are ahead of the clock.
  const floor = Math.max(secondsSince(CLOCK_START_MS), maxId + 1 + secondsSince(backupMs));
  return Math.min(floor, INT32_MAX + 1);
}

/**
 * Returns the first ID of an in-memory registry. It rises by one each millisecond, because such a
 * broker may restart within seconds. No earlier ID is stored, so the floor can wrap around.
 */
export function inMemoryIdFloor(nowMs: number): number {
  return IN_MEMORY_FLOOR_MIN + (Math.floor(nowMs) % IN_MEMORY_CYCLE);
}

/** Returns the highest ID that the value of a record uses or reserves, or 0. */
export function highestIdIn(value: string): number {
  try {
    const { id, maxId } = parseObject(value);
    return Math.max(0, ...([id, maxId].filter(Number.isInteger) as number[]));
  } catch {
    return 0;
  }
}

/**
 * Returns the records that make `floor` the next ID. They are those of a permanently deleted
 * schema, which Confluent's registry also counts until compaction removes it.
 */
export function idFloorRecords(floor: number): SchemaRecord[] {
  const version = { subject: MAX_ID_SUBJECT, version: 1 };
  const id = floor - 1;
  return [
    versionRecord({ ...version, id, schemaType: "AVRO", schema: '"null"', deleted: true }),
    maxIdRecord(id),
    versionTombstone(version),
  ];
}
