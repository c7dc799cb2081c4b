import { ConfigError, nearestKey, type ConfigProblem } from "@naru/config";
import type { Logger } from "@naru/runtime";
import { HOUR_MS, MINUTE_MS, SECOND_MS } from "./time-units.ts";

/** The flags of `naru monitor`. */
export interface MonitorOptions {
  /** From one look to the next: 100 ms to an hour. Default: 10,000. */
  readonly intervalMs?: number | undefined;
  /** Records that have waited for longer are late. Default: 60,000. */
  readonly lateAfterMs?: number | undefined;
  /**
   * A further waiting time to which a lower bound is raised wherever records have waited so long.
   */
  readonly certainAboveMs?: number | undefined;
  /** In labels, Burrow's paths and alerts. Default: `default`. */
  readonly clusterName?: string | undefined;
  /**
   * Where history is kept, and which alerts were sent: an SQLite file, `true` for the user's state
   * folder (as the commands do), `":memory:"`, or `false` for nowhere. Default: `":memory:"`.
   */
  readonly history?: string | boolean | undefined;
  /** The finest series that exporters have. Default: `partition`. */
  readonly detail?: Detail | undefined;
  /** `HOST:PORT` of a DogStatsD agent. */
  readonly datadog?: string | undefined;
  /** An OTLP endpoint over HTTP; without a path, `/v1/metrics` is added. */
  readonly otlp?: string | undefined;
  /** Receivers of alerts: `slack:URL`, `webhook:URL`, `exec:PROGRAM`. */
  readonly alert?: readonly string[] | undefined;
  /** Groups that bring no alert; `*` stands for any text. */
  readonly mute?: readonly string[] | undefined;
  /** The console's address, for links in alerts. */
  readonly publicUrl?: string | undefined;
  /** Is told of notices and failures. Default: the client's. */
  readonly logger?: Logger | undefined;
}

const details = ["partition", "topic", "group"] as const;
export type Detail = (typeof details)[number];

const defaults = {
  intervalMs: 10 * SECOND_MS,
  lateAfterMs: MINUTE_MS,
  clusterName: "default",
  history: ":memory:" as string | boolean,
  detail: "partition" as Detail,
  alert: [] as readonly string[],
  mute: [] as readonly string[],
};

/** The options with their defaults. */
export type MonitorSettings = MonitorOptions & Readonly<typeof defaults>;

const receiverKinds = ["slack", "webhook", "exec"] as const;

/** The two parts of `slack:URL`; undefined for a text that names no receiver. */
export function receiverOf(
  text: string,
): { kind: (typeof receiverKinds)[number]; target: string } | undefined {
  const kind = receiverKinds.find((each) => text.startsWith(`${each}:`));
  const target = text.slice(text.indexOf(":") + 1);
  if (kind === undefined) return undefined;
  return (kind === "exec" ? target !== "" : isHttpUrl(target)) ? { kind, target } : undefined;
}

/** The two parts of `localhost:8092` or `[::1]:8092`; undefined for any other text. */
export function addressOf(text: string): { host: string; port: number } | undefined {
  const [, bracketed, plain, port] = /^(?:\[([\da-f:.]+)\]|([\w.-]+)):(\d{1,5})$/i.exec(text) ?? [];
  const host = bracketed ?? plain;
  return host === undefined || Number(port) > 65_535 ? undefined : { host, port: Number(port) };
}

export function isHttpUrl(text: string): boolean {
  return /^https?:\/\//.test(text) && URL.canParse(text);
}

/** The faults of a value. Addresses are never quoted, for they hold secrets. */
type Check = (value: unknown) => string[];

function expecting(rule: string, holds: (value: unknown) => boolean): Check {
  return (value) => (holds(value) ? [] : [`is ${JSON.stringify(value)}, expected ${rule}.`]);
}

const isTexts = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((each) => typeof each === "string");
const duration = expecting(
  "milliseconds from 0 on",
  (ms) => Number.isSafeInteger(ms) && Number(ms) >= 0,
);
const url: Check = (value) =>
  isHttpUrl(String(value)) ? [] : ["is no URL, expected one that begins with http:// or https://."];

const checks: Readonly<Record<keyof MonitorOptions, Check>> = {
  intervalMs: expecting(
    "100 ms to an hour",
    (ms) => Number.isInteger(ms) && Number(ms) >= 100 && Number(ms) <= HOUR_MS,
  ),
  lateAfterMs: duration,
  certainAboveMs: duration,
  clusterName: expecting("letters, digits, '.', '_' and '-'", (name) =>
    /^[\w.-]+$/.test(String(name)),
  ),
  history: expecting(
    "a file, true or false",
    (place) => typeof place === "boolean" || (typeof place === "string" && place !== ""),
  ),
  detail: (value) =>
    details.includes(value as Detail)
      ? []
      : [
          `is ${JSON.stringify(value)}, expected partition, topic or group.${hint(String(value), details)}`,
        ],
  datadog: expecting(
    "HOST:PORT, such as localhost:8125",
    (text) => (addressOf(String(text))?.port ?? 0) > 0,
  ),
  logger: () => [],
  otlp: url,
  publicUrl: url,
  mute: expecting("a list of names", isTexts),
  alert: (value) => {
    if (!isTexts(value)) return ["is no list of texts, expected one."];
    return value.flatMap((text, index) =>
      receiverOf(text) === undefined
        ? `number ${index + 1} names no receiver, ` +
          "expected slack:URL, webhook:URL or exec:PROGRAM." +
          hint(text.split(":")[0]!, receiverKinds)
        : [],
    );
  },
};

function hint(word: string, known: readonly string[]): string {
  const nearest = nearestKey(word, known);
  return nearest === undefined || nearest === word ? "" : ` Did you mean '${nearest}'?`;
}

/** All that is wrong with these options. `nameOf` gives the name by which the user knows a key. */
export function problemsOf(
  options: MonitorOptions,
  nameOf = (key: string): string => key,
): ConfigProblem[] {
  return Object.entries(options).flatMap(([key, value]) => {
    if (value === undefined) return [];
    const faults = Object.hasOwn(checks, key)
      ? checks[key as keyof MonitorOptions](value)
      : [`is no option of a monitor.${hint(key, Object.keys(checks))}`];
    return faults.map((fault) => ({ key, problem: `${nameOf(key)} ${fault}` }));
  });
}

/** Adds the defaults; throws a ConfigError with all that is wrong. */
export function settingsOf(options: MonitorOptions): MonitorSettings {
  const problems = problemsOf(options);
  if (problems.length > 0) throw new ConfigError(problems);
  return {
    ...defaults,
    ...Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)),
  };
}
