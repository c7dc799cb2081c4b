import { settingText } from "./combine-goals.ts";
import { goals, goalSettings, type Goal, type GoalSetting } from "./goal-settings.ts";
import {
  byScope,
  disablesIdempotence,
  layeredSettings,
  listSettings,
  type Setting,
} from "./settings.ts";

/** An analysis of which goals a configuration is tuned for. */
export interface Review {
  /** The goals that the most non-default settings serve. Empty if no such setting serves a goal. */
  readonly tunedFor: readonly Goal[];
  readonly settings: readonly ReviewedSetting[];
  /** One message for each combination of conflicting settings. */
  readonly conflicts: readonly string[];
}

export interface ReviewedSetting extends Setting {
  readonly isDefault: boolean;
  readonly serves: readonly Goal[];
  readonly costs: readonly Goal[];
}

/** Compares settings with the goal table, and reports the goals they serve and their conflicts. */
export function reviewSettings(given: readonly Setting[]): Review {
  const unique = listSettings(byScope(given.filter(({ isImplied }) => isImplied !== true)));
  const settings = unique.map(review);
  const scoreOf = (goal: Goal): number =>
    settings.filter(({ serves, isDefault }) => !isDefault && serves.includes(goal)).length;
  const best = Math.max(1, ...goals.map(scoreOf));
  const tunedFor = goals.filter((goal) => scoreOf(goal) === best);
  return { tunedFor, settings, conflicts: conflictsOf(unique) };
}

function review(setting: Setting): ReviewedSetting {
  const rows = goals.flatMap((goal) => {
    const table: readonly GoalSetting[] = goalSettings[goal];
    return table
      .filter(({ scope, key }) => scope === setting.scope && key === setting.key)
      .map((row) => ({ ...row, goal, isServed: favoursGoal(row, String(setting.value)) }));
  });
  const isDefault = rows.some((row) => row.default === setting.value);
  const pays = (goal: Goal): boolean =>
    rows.some((row) => (row.isServed ? goal in row.price : row.goal === goal));
  const serves = rows.filter(({ isServed }) => isServed).map(({ goal }) => goal);
  return { ...setting, isDefault, serves, costs: isDefault ? [] : goals.filter(pays) };
}

/** Returns whether a value equals the goal's, or differs from the default in the same direction. */
function favoursGoal(row: GoalSetting, value: string): boolean {
  if (value === String(row.value)) return true;
  if (value === row.default || String(row.value) === row.default) return false;
  const product = (Number(value) - Number(row.default)) * (Number(row.value) - Number(row.default));
  return Number.isNaN(product) || product > 0;
}

interface Values {
  /** Returns the configured value, or Kafka's default. */
  readonly text: (key: string) => string | undefined;
  readonly number: (key: string) => number;
}

/** Each rule has two keys, the condition under which they conflict, and an explanation. */
const rules: readonly (readonly [string, string, (values: Values) => boolean, string])[] = [
  [
    "acks",
    "min.insync.replicas",
    ({ text, number }) => text("acks") !== "all" && number("min.insync.replicas") > 1,
    "only acks=all waits for those replicas.",
  ],
  [
    "min.insync.replicas",
    "replication.factor",
    ({ number }) => number("min.insync.replicas") >= Math.max(2, number("replication.factor")),
    "writes with acks=all fail as soon as one broker is down.",
  ],
  [
    "min.insync.replicas",
    "unclean.leader.election.enable",
    ({ text, number }) =>
      number("min.insync.replicas") > 1 && text("unclean.leader.election.enable") === "true",
    "the first refuses writes to keep records safe, and the second gives records up to keep writing.",
  ],
  [
    "linger.ms",
    "fetch.min.bytes",
    ({ number }) => number("linger.ms") === 0 && number("fetch.min.bytes") > 1,
    "the producer sends at once, and then the broker holds the records back from the consumer.",
  ],
  [
    "linger.ms",
    "batch.size",
    ({ number }) => number("linger.ms") === 0 && number("batch.size") > 16_384,
    "batches get no time to fill, unless the broker is slow already.",
  ],
  [
    "heartbeat.interval.ms",
    "session.timeout.ms",
    ({ number }) => number("heartbeat.interval.ms") * 3 > number("session.timeout.ms"),
    "fewer than three heartbeats fit into a session, so a late one can start a rebalance.",
  ],
  [
    "group.protocol",
    "session.timeout.ms",
    ({ text }) => text("group.protocol") === "consumer" && text("session.timeout.ms") !== undefined,
    "the consumer refuses to start. Set consumer.session.timeout.ms on the group.",
  ],
  [
    "max.in.flight.requests.per.connection",
    "enable.idempotence",
    ({ text, number }) =>
      number("max.in.flight.requests.per.connection") > 5 && text("enable.idempotence") === "true",
    "the producer refuses to start, since idempotence allows at most 5.",
  ],
];

function conflictsOf(given: readonly Setting[]): string[] {
  const all = [...listSettings(layeredSettings(given)), ...given];
  const texts = new Map(all.map(({ key, value }) => [key, String(value)]));
  const values: Values = { text: (key) => texts.get(key), number: (key) => Number(texts.get(key)) };
  const asked = given.find(({ key }) => key === "enable.idempotence")?.value;
  const idempotence = (asked === "false" ? [] : given.filter(disablesIdempotence)).map((setting) =>
    asked === "true"
      ? `${settingText(setting)} and enable.idempotence=true: the producer refuses to start.`
      : `${settingText(setting)} turns enable.idempotence off silently.`,
  );
  const broken = rules
    .filter(([, , isBroken]) => isBroken(values))
    .map(([a, b, , why]) => `${a}=${texts.get(a)} and ${b}=${texts.get(b)}: ${why}`);
  return [...idempotence, ...broken];
}
