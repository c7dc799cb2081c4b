import { nearestKey, type ConfigEntry, type ConfigProblem } from "@naru/config";
import type { FileSettings } from "../kafka-options-of.ts";
import { handedOn, springKeys, springOnly } from "./spring-keys.ts";
import type { SpringSetting } from "./spring-settings.ts";
import { kafkaValue } from "./spring-values.ts";

type Part = keyof typeof springKeys;

/** What Spring Boot would give to Kafka's clients, and what is for others. */
export interface KafkaSettings extends Required<FileSettings> {
  /** For listeners and templates, under Spring's names. */
  readonly handedOn: Readonly<Record<string, string>>;
}

/** One setting under Kafka's name, or what there is to say of it. */
interface Reading {
  readonly part?: Part;
  readonly entry?: ConfigEntry;
  /** It stands under `properties`, which wins over Spring's own keys. */
  readonly isRaw?: boolean;
  readonly problem?: ConfigProblem;
  readonly note?: string;
}

/** Reads settings under Spring's names; of one that is there twice the last counts. */
export function kafkaSettings(settings: readonly SpringSetting[]): KafkaSettings {
  const passed = settings.filter(({ path }) => handedOn.test(path));
  const readings = settings.filter(({ path }) => !handedOn.test(path)).map(readSetting);
  const entriesOf = (wanted: Part): ConfigEntry[] => {
    const own = readings.filter(({ part }) => part === wanted);
    const [raw, named] = [true, false].map((isRaw) => own.filter((each) => each.isRaw === isRaw));
    return [...named!, ...raw!].flatMap(({ entry }) => entry ?? []);
  };
  return {
    common: entriesOf("common"),
    producer: entriesOf("producer"),
    consumer: entriesOf("consumer"),
    handedOn: Object.fromEntries(passed.map(({ path, value }) => [path, value])),
    problems: readings.flatMap(({ problem }) => problem ?? []),
    notes: readings.flatMap(({ note }) => note ?? []),
  };
}

function readSetting({ path, value, source }: SpringSetting): Reading {
  const [, part = "common", key = ""] = /^(?:(producer|consumer|admin)\.)?(.+)$/.exec(path) ?? [];
  if (!isPart(part)) {
    return {
      note: `${source}: an admin has no settings of its own here, and this one is ignored.`,
    };
  }
  const [, raw] = /^properties\.?(.+)$/.exec(key) ?? [];
  if (raw !== undefined) {
    // Spring writes a key with dots as one: [sasl.mechanism].
    return { part, isRaw: true, entry: { key: raw.replaceAll(/[[\]]/g, ""), value, source } };
  }
  const known = kafkaKey(part, key);
  if (known === undefined)
    return readUnknown({ path, value, source }, Object.keys(springKeys[part]));
  // Spring takes an empty value for none.
  if (value === "") return {};
  return { part, isRaw: false, entry: { key: known, value: kafkaValue(known, value), source } };
}

function readUnknown({ path, source }: SpringSetting, known: readonly string[]): Reading {
  const key = path.replace(/^(?:producer|consumer)\./, "");
  const wayOut = springOnly.find(([pattern]) => pattern.test(key))?.[1];
  if (wayOut !== undefined) {
    return { problem: { key: path, source, problem: `it cannot be served. ${wayOut}` } };
  }
  const nearest = nearestKey(key, known);
  if (nearest === undefined) return { note: `${source}: it is not known here and is ignored.` };
  const problem = `${key} is not a key of Spring Boot. Did you mean ${nearest}?`;
  return { problem: { key: path, source, problem } };
}

function isPart(part: string): part is Part {
  return part in springKeys;
}

/** Kafka's key for one of Spring's, which may be written batch-size, batchSize or batch_size. */
function kafkaKey(part: Part, key: string): string | undefined {
  const keys: Readonly<Record<string, string>> = springKeys[part];
  const found = Object.keys(keys).find((each) => uniform(each) === uniform(key));
  return found === undefined ? undefined : keys[found];
}

function uniform(key: string): string {
  return key.toLowerCase().replaceAll(/[^a-z\d]/g, "");
}
