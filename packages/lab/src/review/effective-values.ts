import { fileKinds, type Values } from "./file-kinds.ts";
import type { Configuration, ResolvedEntry } from "./read-settings.ts";
import { IDEMPOTENCE, IN_FLIGHT } from "./rule.ts";

/** The value that a program uses for a key. */
export interface EffectiveValue {
  readonly value: string;
  /** `default`, or the setting that implies the value. Undefined if the file sets it. */
  readonly origin?: string;
}

/** Effective values by key. A key whose value is unknown is absent. */
export type EffectiveValues = ReadonlyMap<string, EffectiveValue>;

/** The scopes of keys that a review reads although no measurement applies them. */
const unappliedKeys = new Map<string, string>([
  ["transactional.id", "producer"],
  ["auto.offset.reset", "consumer"],
  ["enable.auto.offset.store", "consumer"],
  ["log.dirs", "broker"],
  ["controller.quorum.voters", "broker"],
]);

const CONNECT_SETTING = /replication\.factor=-?\d+$|^exactly\.once\.source\.support=/;

/** Combines a file's values with the defaults of the program that it configures. */
export function effectiveValues(file: Configuration): EffectiveValues {
  const defaults: Values = fileKinds[file.kind].defaults;
  const values = new Map<string, EffectiveValue>(
    Object.entries(defaults).map(([key, value]) => [key, { value, origin: "default" }]),
  );
  for (const entry of file.entries) {
    const value = valueOf(entry, file);
    if (value !== "") values.set(entry.key, { value });
  }
  for (const key of file.unreadableKeys) values.delete(key);

  // With exactly-once support, Connect's source connectors use transactions.
  if ((values.get("exactly.once.source.support")?.value ?? "disabled") !== "disabled")
    values.delete(IDEMPOTENCE);

  const implied = impliedIdempotence(values, file);
  if (implied !== undefined && values.get(IDEMPOTENCE)?.origin === "default")
    values.set(IDEMPOTENCE, implied);
  return values;
}

/** Returns an entry's value for the rules, or an empty string if they must not use it. */
export function valueOf(
  { key, value, scopes, settings }: ResolvedEntry,
  { kind }: Configuration,
): string {
  // Both clients have this key, and the rules refer to the producer's.
  if (key === "request.timeout.ms" && settings[0]?.scope !== "producer") return "";
  if (settings[0] !== undefined) return String(settings[0].value);

  if (kind === "connect" && CONNECT_SETTING.test(`${key}=${value.trim()}`)) return value.trim();
  const isReceived =
    scopes?.some((scope) => scope === unappliedKeys.get(key)) ?? unappliedKeys.has(key);
  return isReceived ? value.trim() : "";
}

function impliedIdempotence(
  values: EffectiveValues,
  { kind }: Configuration,
): EffectiveValue | undefined {
  const text = (key: string): string | undefined => values.get(key)?.value;
  const isExactlyOnce =
    kind === "streams" && text("processing.guarantee")?.startsWith("exactly_once");
  if (values.has("transactional.id") || isExactlyOnce === true)
    return { value: "true", origin: "required by transactions" };

  if (text(IDEMPOTENCE) !== "true") return undefined;
  // The Java producer rejects too many requests in flight before it disables idempotence.
  if (Number(text(IN_FLIGHT)) > 5) return undefined;
  const cause = ["acks", "retries"]
    .map((key) => `${key}=${text(key)}`)
    .find((each) => /^(acks=[01]|retries=0)$/.test(each));
  return cause === undefined ? undefined : { value: "false", origin: `implied by ${cause}` };
}
