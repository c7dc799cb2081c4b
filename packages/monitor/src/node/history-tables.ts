/**
 * The SQLite schema and queries of the lag history.
 *
 *   series (id, group_id, topic, last_time)   topic is empty for the whole group
 *   points (tier, time, series, figures ...)  each poll is merged into one point of every tier
 *   notes  (name, text)                       sent alerts, and the alert state of groups
 *
 * Points are ordered by time, then by series. A poll therefore appends, and trimming frees whole
 * pages, regardless of the number of groups. Reading one series takes one lookup per point.
 */
import type { DatabaseSync, StatementSync } from "node:sqlite";
import type { HistoryPoint, LagHistory } from "../findings.ts";
import type { HistoryQuery, HistoryRow } from "../history.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from "../time-units.ts";

const tiers = [
  { stepMs: 10 * SECOND_MS, retentionMs: 2 * HOUR_MS },
  { stepMs: 5 * MINUTE_MS, retentionMs: 7 * DAY_MS },
  { stepMs: HOUR_MS, retentionMs: 366 * DAY_MS },
] as const;
/** When the file is full, a tier keeps this many steps while any other tier has more. */
const RETAINED_STEPS_MIN = 30;
/**
 * The fraction of the size limit to fill. The rest is for the write-ahead log and the next poll.
 */
const FILLED_SHARE_MAX = 0.9;

export const schema = `
  CREATE TABLE IF NOT EXISTS series (
    id INTEGER PRIMARY KEY, group_id TEXT, topic TEXT, last_time INTEGER, UNIQUE (group_id, topic));
  CREATE INDEX IF NOT EXISTS series_by_time ON series (last_time);
  CREATE TABLE IF NOT EXISTS points (
    tier INTEGER, time INTEGER, series INTEGER, lag INTEGER, waiting_ms INTEGER, members INTEGER,
    records_in INTEGER, records_out INTEGER, rebalances INTEGER, span_ms INTEGER,
    PRIMARY KEY (tier, time, series)) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS notes (name TEXT PRIMARY KEY, text TEXT);`;

const queries = {
  findSeries: "SELECT id FROM series WHERE group_id = ? AND topic = ?",
  findCurrentSeries: "SELECT id FROM series WHERE group_id = ? AND topic = ? AND last_time >= ?",
  renewSeries: `INSERT INTO series (group_id, topic, last_time) VALUES (?, ?, ?)
    ON CONFLICT DO UPDATE SET last_time = excluded.last_time RETURNING id`,
  dropSeries: "DELETE FROM series WHERE last_time < ?",
  merge: `INSERT INTO points VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET
    lag = max(lag, excluded.lag), waiting_ms = max(waiting_ms, excluded.waiting_ms),
    members = max(members, excluded.members), rebalances = rebalances + excluded.rebalances,
    records_in = records_in + excluded.records_in, records_out = records_out + excluded.records_out,
    span_ms = span_ms + excluded.span_ms`,
  oldest: "SELECT min(time) FROM points WHERE tier = ?",
  drop: "DELETE FROM points WHERE tier = ? AND time = ?",
  usedBytes: `SELECT (page_count - freelist_count) * page_size
    FROM pragma_page_count, pragma_freelist_count, pragma_page_size`,
  read: `WITH RECURSIVE times (at) AS (
      SELECT min(time) FROM points WHERE tier = :tier AND time >= :fromMs
      UNION ALL SELECT (SELECT min(time) FROM points WHERE tier = :tier AND time > at)
      FROM times WHERE at IS NOT NULL)
    SELECT time AS timeMs, lag, waiting_ms AS waitingMs, members, rebalances,
      round(records_in * 1000.0 / span_ms, 3) AS inPerSecond,
      round(records_out * 1000.0 / span_ms, 3) AS outPerSecond
    FROM times CROSS JOIN points ON tier = :tier AND time = at AND series = :series`,
  kept: "SELECT text FROM notes WHERE name = ?",
  keep: "INSERT OR REPLACE INTO notes VALUES (?, ?)",
};

export interface HistoryLimits {
  readonly bytesMax: number;
  /**
   * The polling interval. It is also the resolution of the finest tier, but at least one second.
   */
  readonly intervalMs: number;
}

/** The tables of an open database. Methods propagate SQLite errors. */
export class HistoryTables {
  readonly database: DatabaseSync;
  readonly #statements: Readonly<Record<keyof typeof queries, StatementSync>>;
  readonly #bytesMax: number;
  readonly #stepsMs: readonly number[];

  constructor(database: DatabaseSync, { bytesMax, intervalMs }: HistoryLimits) {
    this.database = database;
    this.#bytesMax = bytesMax;
    this.#stepsMs = tiers.map(({ stepMs }, tier) =>
      tier === 0 ? Math.max(SECOND_MS, intervalMs) : Math.max(stepMs, intervalMs),
    );
    const prepared = Object.entries(queries).map(([name, text]) => [name, database.prepare(text)]);
    this.#statements = Object.fromEntries(prepared);
  }

  add(timeMs: number, rows: readonly HistoryRow[]): void {
    const { findCurrentSeries, renewSeries, merge } = this.#statements;
    // Rounded up to the hour, so that a series row is updated hourly instead of at each poll.
    const lastMs = Math.ceil(timeMs / HOUR_MS) * HOUR_MS;

    this.database.exec("BEGIN");
    try {
      for (const row of rows) {
        const series =
          queryNumber(findCurrentSeries, row.groupId, row.topic, lastMs) ??
          queryNumber(renewSeries, row.groupId, row.topic, lastMs)!;
        const figures = [
          row.lag,
          row.waitingMs,
          row.members,
          row.recordsIn,
          row.recordsOut,
          row.rebalances,
          row.spanMs,
        ];

        for (const [tier, stepMs] of this.#stepsMs.entries())
          merge.run(tier, timeMs - (timeMs % stepMs), series, ...figures);
      }
      this.database.exec("COMMIT");
    } finally {
      if (this.database.isTransaction) this.database.exec("ROLLBACK");
    }
  }

  /**
   * Deletes one expired step. If there is none and the file is full, deletes the oldest step of the
   * finest tier. Returns whether a step was deleted.
   */
  trim(nowMs: number): boolean {
    const { usedBytes, drop, dropSeries } = this.#statements;
    const oldest = this.#oldestMs();
    const firstOlder = (agesMs: readonly number[]): number =>
      oldest.findIndex((timeMs, tier) => nowMs - timeMs > agesMs[tier]!);
    let tier = firstOlder(tiers.map(({ retentionMs, stepMs }) => retentionMs + stepMs));
    if (tier < 0 && queryNumber(usedBytes)! > FILLED_SHARE_MAX * this.#bytesMax) {
      tier = firstOlder(this.#stepsMs.map((stepMs) => RETAINED_STEPS_MIN * stepMs));
      if (tier < 0) tier = oldest.findIndex(Number.isFinite);
    }
    if (tier < 0) return false;
    drop.run(tier, oldest[tier]!);
    dropSeries.run(Math.min(...this.#oldestMs()));
    return true;
  }

  read(groupId: string, { topic = "", spanMs }: HistoryQuery, nowMs: number): LagHistory {
    const fromMs = nowMs - spanMs;
    const oldest = this.#oldestMs();
    // Use the finest tier that covers the range, or reaches as far back as all coarser tiers.
    const tier = oldest.findIndex(
      (timeMs, index) =>
        timeMs <= fromMs ||
        oldest.every(
          (otherMs, other) => other <= index || timeMs <= otherMs + this.#stepsMs[other]!,
        ),
    );

    const series = queryNumber(this.#statements.findSeries, groupId, topic) ?? -1;
    const rows = this.#statements.read.all({
      tier,
      fromMs: fromMs - (fromMs % this.#stepsMs[tier]!),
      series,
    });

    return {
      stepMs: this.#stepsMs[tier]!,
      points: rows.map((row) => ({ ...row }) as unknown as HistoryPoint),
    };
  }

  getValue(name: string): string | undefined {
    return this.#statements.kept.get(name)?.["text"] as string | undefined;
  }

  setValue(name: string, text: string): void {
    this.#statements.keep.run(name, text);
  }

  /** Returns the time of each tier's oldest point, or Infinity for an empty tier. */
  #oldestMs(): number[] {
    return tiers.map((_, tier) => queryNumber(this.#statements.oldest, tier) ?? Infinity);
  }
}

/** Runs a statement, and returns the first column of the first row. */
function queryNumber(statement: StatementSync, ...values: (string | number)[]): number | undefined {
  return (Object.values(statement.get(...values) ?? {})[0] ?? undefined) as number | undefined;
}
