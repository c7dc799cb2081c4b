// Parses the workload and driver files of OpenMessaging Benchmark.
import { parse } from "yaml";
import { parseProperties } from "@naru/config";
import { messageOf, type Random } from "@naru/runtime";
import type { SettingsFile } from "../review/file-entries.ts";
import { readSettings } from "../review/read-settings.ts";
import type { SettingKeys } from "../goals/setting-keys.ts";
import type { Setting } from "../goals/settings.ts";
import { indexes } from "../statistics.ts";
import { GB } from "../units.ts";

/** All workload fields, with their default values. */
const workloadDefaults = {
  name: "",
  topics: 0,
  partitionsPerTopic: 0,
  keyDistributor: "NO_KEY",
  messageSize: 0,
  useRandomizedPayloads: false,
  randomBytesRatio: 0,
  randomizedPayloadPoolSize: 0,
  payloadFile: "",
  subscriptionsPerTopic: 0,
  producersPerTopic: 0,
  consumerPerSubscription: 0,
  /** Total records per second of all producers. 0 means as fast as consumers can keep up. */
  producerRate: 0,
  consumerBacklogSizeGB: 0,
  backlogDrainRatio: 1,
  testDurationMinutes: 0,
  warmupDurationMinutes: 1,
};

const driverDefaults = {
  name: "Kafka",
  driverClass: "",
  replicationFactor: 3,
  topicConfig: "",
  commonConfig: "",
  producerConfig: "",
  consumerConfig: "",
};

const keyDistributors = ["NO_KEY", "KEY_ROUND_ROBIN", "RANDOM_NANO"];
const KEY_COUNT = 10_000;
const POOL_BYTES_MAX = GB;

export type Workload = Readonly<typeof workloadDefaults>;

export interface Driver {
  readonly name: string;
  readonly changes: readonly Setting[];
  readonly bootstrapServers: string | undefined;
  /** The driver's `commonConfig`, which supplies the TLS and SASL settings. */
  readonly properties: string;
}

/** Lists the unused fields of a file. Forks of the benchmark define additional fields. */
interface WithUnknownFields {
  readonly unknownFields: readonly string[];
}

/** Parses and validates a workload file. Reports all violated rules in one error. */
export function readWorkload(file: SettingsFile): Workload & WithUnknownFields {
  const workload = readFields(file, workloadDefaults);
  const counts: (keyof Workload)[] = [
    "topics",
    "partitionsPerTopic",
    "messageSize",
    "producersPerTopic",
  ];
  if (workload.useRandomizedPayloads) counts.push("randomizedPayloadPoolSize");
  if (workload.subscriptionsPerTopic > 0) counts.push("consumerPerSubscription");
  const hasBacklog = workload.consumerBacklogSizeGB > 0;

  const rules: (readonly [keyof Workload, boolean, string])[] = [
    ...counts.map(
      (name) =>
        [
          name,
          Number.isInteger(workload[name]) && workload[name] !== 0,
          "a positive integer",
        ] as const,
    ),
    ["testDurationMinutes", workload.testDurationMinutes > 0, "more than 0"],
    [
      "keyDistributor",
      keyDistributors.includes(workload.keyDistributor),
      keyDistributors.join(" or "),
    ],
    [
      "payloadFile",
      workload.useRandomizedPayloads || workload.payloadFile !== "",
      "a file, or useRandomizedPayloads",
    ],
    [
      "randomizedPayloadPoolSize",
      workload.randomizedPayloadPoolSize * workload.messageSize <= POOL_BYTES_MAX,
      "at most 1 GB of payloads",
    ],
    [
      "producerRate",
      !hasBacklog || workload.producerRate > 0,
      "a fixed rate, which a backlog requires",
    ],
    [
      "subscriptionsPerTopic",
      !hasBacklog || workload.subscriptionsPerTopic > 0,
      "a subscription, which a backlog requires",
    ],
  ];

  const problems = rules
    .filter(([, isValid]) => !isValid)
    .map(
      ([name, , expected]) => `${name} is ${JSON.stringify(workload[name])}, expected ${expected}.`,
    );
  if (problems.length > 0) throw new Error(`${file.name}: ${problems.join(" ")}`);

  return { ...workload, name: workload.name || file.name };
}

/** Parses a driver file. Throws if it is not a Kafka driver, or if a setting is invalid. */
export function readDriver(file: SettingsFile, keys: SettingKeys): Driver & WithUnknownFields {
  const driver = readFields(file, driverDefaults);
  if (!/(Kafka|Redpanda)BenchmarkDriver$/.test(driver.driverClass)) {
    throw new Error(
      `${file.name}: driverClass is "${driver.driverClass}", expected KafkaBenchmarkDriver.`,
    );
  }

  const sections = (["common", "producer", "consumer", "topic"] as const).map((scope) =>
    readSettings(
      {
        name: `${file.name} ${scope}Config`,
        text: driver[`${scope}Config`],
        scope: scope === "common" ? undefined : scope,
      },
      keys,
    ),
  );

  return {
    name: driver.name,
    changes: [
      { scope: "topic", key: "replication.factor", value: driver.replicationFactor },
      ...sections.flatMap(({ settings }) => settings),
    ],
    bootstrapServers: parseProperties(driver.commonConfig).findLast(
      ({ key }) => key === "bootstrap.servers",
    )?.value,
    properties: driver.commonConfig,
    unknownFields: [...driver.unknownFields, ...sections.flatMap(({ unusedKeys }) => unusedKeys)],
  };
}

function readFields<Fields extends Record<string, unknown>>(
  { name, text }: SettingsFile,
  defaults: Fields,
): Fields & WithUnknownFields {
  let document: unknown;
  try {
    document = parse(text, { uniqueKeys: false, version: "1.1" });
  } catch (error) {
    // The rest of the message quotes the file, and a driver file can have passwords.
    throw new Error(`${name}: ${messageOf(error).replace(/:\n.*/s, ".")}`, { cause: error });
  }
  if (typeof document !== "object" || document === null)
    throw new Error(`${name}: found no fields, expected a YAML map.`);

  const entries = Object.entries(document).filter(([, value]) => value !== null);
  const known = entries.filter(([key]) => Object.hasOwn(defaults, key));
  for (const [key, value] of known) {
    if (typeof value === typeof defaults[key] && !(value < 0)) continue;
    const kind = typeof defaults[key];
    const found = typeof value === "object" ? "a map or a list" : JSON.stringify(value);
    throw new Error(
      `${name}: ${key} is ${found}, expected a ${kind === "number" ? "number from 0 on" : kind}.`,
    );
  }

  const unknownFields = entries.filter((entry) => !known.includes(entry)).map(([key]) => key);
  return { ...defaults, ...Object.fromEntries(known), unknownFields };
}

/** Creates payloads in which the first `randomBytesRatio` is random and the rest is zeros. */
export function randomizedPayloads(workload: Workload, random: Random): Uint8Array[] {
  return indexes(workload.randomizedPayloadPoolSize).map(() => {
    const payload = new Uint8Array(workload.messageSize);
    random.bytes(payload.subarray(0, Math.floor(workload.messageSize * workload.randomBytesRatio)));
    return payload;
  });
}

/** Returns the workload's record keys, in send order. */
export function keysOf({ keyDistributor }: Workload, random: Random): string[] {
  if (keyDistributor === "NO_KEY") return [];
  const keys = indexes(KEY_COUNT).map(() =>
    Buffer.from(random.bytes(new Uint8Array(7))).toString("base64url"),
  );
  return keyDistributor === "RANDOM_NANO"
    ? indexes(10 * KEY_COUNT).map(() => keys[random.integer(KEY_COUNT)]!)
    : keys;
}
