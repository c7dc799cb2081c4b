import type { Kafka } from "@naru/client";
import { consumerConfigs, producerConfigs } from "@naru/client/parts";
import { camelCase, ConfigError, judgeProperties, nearestKey } from "@naru/config";
import type { ConfigEntry, ConfigProblem, ConfigTable } from "@naru/config";
import { advise } from "@naru/runtime";
import { streamsConfigs } from "./streams-configs.ts";
import { reserved, type StreamsOptions } from "./streams-options.ts";

/** Spring Boot's own keys, and the keys of Kafka Streams that they set. */
const springKeys: Readonly<Record<string, string>> = {
  "streams.application-id": "application.id",
  "streams.cache-max-size-buffering": "statestore.cache.max.bytes",
  "streams.replication-factor": "replication.factor",
  "streams.state-dir": "state.dir",
  "streams.state-store-cache-max-size": "statestore.cache.max.bytes",
};
/** Keys for the lifecycle that Spring manages and that the application manages here. */
const LIFECYCLE_KEY = /^streams\.(?:auto-startup|cleanup\.on-(?:startup|shutdown))$/;
const BUILT_IN_HANDLER =
  /^org\.apache\.kafka\.streams\.errors\.(?:LogAnd(Continue|Fail)|Default)\w+$/;

type Target = "streams" | "consumer" | "producer" | "topic";

/** Adds the settings of `spring.kafka.streams` to the options. Throws a ConfigError if invalid. */
export function withSpringSettings(
  kafka: Kafka,
  overrides: Partial<StreamsOptions>,
): StreamsOptions {
  const problems: ConfigProblem[] = [];
  const entries = springEntries(kafka).flatMap(withTargets);
  const entriesOf = (requestedTarget: Target): ConfigEntry[] =>
    entries.filter(({ target }) => target === requestedTarget);

  const read = (target: Exclude<Target, "topic">, table: ConfigTable): object => {
    const reservedKeys: readonly string[] = target === "streams" ? [] : reserved[target];
    const usable = entriesOf(target).filter(({ key, source }) => {
      const isReserved = reservedKeys.includes(camelCase(key));
      if (isReserved)
        advise(
          kafka,
          "NARU_CONFIGURATION",
          `${source} is ignored, because Kafka Streams sets ${key}.`,
        );
      return !isReserved;
    });

    const validated = judgeProperties(table, usable);
    for (const each of validated.problems) {
      // Kafka Streams in Java also starts with a misspelled key.
      if (each.key in table) problems.push(each);
      else advise(kafka, "NARU_CONFIGURATION", `${each.source} is ignored. ${each.problem}`);
    }
    for (const note of validated.notes) advise(kafka, "NARU_CONFIGURATION", note);
    return validated.options;
  };

  const topic = Object.fromEntries(entriesOf("topic").map(({ key, value }) => [key, value]));
  const options = {
    ...read("streams", streamsConfigs),
    ...Object.fromEntries(Object.entries(overrides).filter(([, value]) => value !== undefined)),
    consumer: { ...read("consumer", consumerConfigs), ...overrides.consumer },
    producer: { ...read("producer", producerConfigs), ...overrides.producer },
    topic: { ...topic, ...overrides.topic },
  };

  if (problems.length > 0) throw new ConfigError(problems);
  return options as StreamsOptions;
}

/** Returns the settings under Kafka's keys. As in Spring Boot, later entries take precedence. */
function springEntries(kafka: Kafka): ConfigEntry[] {
  const [common, typedSettings, raw]: ConfigEntry[][] = [[], [], []];

  for (const [path, value] of Object.entries(kafka.defaults.spring ?? {})) {
    const source = `spring.kafka.${path}`;
    const [, prefix, key] = /^(streams\.)?properties\.(.+)$/.exec(path) ?? [];
    if (key !== undefined) (prefix === undefined ? common : raw)!.push({ key, value, source });
    else if (!path.startsWith("streams.") || value === "") continue;
    else if (path in springKeys) typedSettings!.push({ key: springKeys[path]!, value, source });
    else {
      const nearest = nearestKey(path, Object.keys(springKeys));
      const advice = LIFECYCLE_KEY.test(path)
        ? "The application calls start() and deletes its own state directory."
        : "Spring Boot has no such key.";
      const hint = nearest === undefined ? "" : ` Did you mean ${nearest}?`;
      advise(kafka, "NARU_CONFIGURATION", `${source} is ignored. ${advice}${hint}`);
    }
  }

  const specificity = ({ key }: ConfigEntry): number =>
    Number(/^(?:consumer|producer)\./.test(key)) + 2 * Number(key.startsWith("main."));
  return [...common!, ...typedSettings!, ...raw!].sort((a, b) => specificity(a) - specificity(b));
}

/** A key without a prefix belongs to Streams, or else to each client that defines it. */
function withTargets(entry: ConfigEntry): (ConfigEntry & { readonly target: Target })[] {
  const [, target, rest] = /^(?:main\.)?(consumer|producer|topic)\.(.+)$/.exec(entry.key) ?? [];
  if (rest === "auto.offset.reset") return [{ ...entry, key: rest, target: "streams" }];
  if (rest !== undefined) return [{ ...entry, key: rest, target: target as Target }];
  const key = entry.key
    .replace(/^default\.(?=\w+\.exception\.handler$)/, "")
    .replace(/^cache\.max\.bytes\.buffering$/, "statestore.cache.max.bytes");
  const clients = [
    ...(key in consumerConfigs ? (["consumer"] as const) : []),
    ...(key in producerConfigs ? (["producer"] as const) : []),
  ];
  if (!(key in streamsConfigs) && clients.length > 0) {
    return clients.map((client) => ({ ...entry, target: client }));
  }
  const value = entry.value.replace(BUILT_IN_HANDLER, (_, action = "fail") =>
    String(action).toLowerCase(),
  );
  return [{ ...entry, key, value, target: "streams" }];
}
