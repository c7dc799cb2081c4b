import { brokerConfigs, DOCKER_HOST_NAME, memoryConfigs } from "@naru/broker/tools";
import type { ConfigEntry } from "@naru/config";
import type { Io } from "../io.ts";
import type { Services } from "../services.ts";
import { settingOf } from "./config-entries.ts";
import type { DevOptions } from "./dev-options.ts";
import { startDeclaration, type StartOptions } from "./start-options.ts";
import { start } from "./start.ts";

const CONTAINERS_PORT = "29092";

export const devConfigs = {
  "naru.auto.create.topics.wait.ms": "5000",
  "naru.group.remove.disconnected.members": "true",
  ...memoryConfigs,
};

type DevKey = keyof typeof devConfigs;

const effects: Partial<Record<DevKey, string>> = {
  "naru.auto.create.topics.wait.ms": "a request waits until its new topic exists",
  "naru.group.remove.disconnected.members": "a restarted consumer rejoins immediately",
  "log.message.timestamp.after.max.ms": "future timestamps are accepted",
};

/** Runs `start` with the console, the schema registry and settings for local development. */
export async function dev(options: DevOptions, services: Services, io: Io): Promise<number> {
  const malformed = options.topic.find((topic) => !/^[\w.-]+(:[1-9]\d*)?$/.test(topic));
  if (malformed !== undefined) {
    io.err(`--topic: found '${malformed}', expected NAME[:PARTITIONS], such as orders:3.`);
    return 1;
  }

  const preset = {
    apply: (userEntries: readonly ConfigEntry[]) => withDevEntries(options, userEntries),
    describe: describeDifferences,
  };
  const devFlags = { memory: options.dataDir === undefined, console: true, schemaRegistry: true };
  return start({ ...defaultStartOptions(), ...options, ...devFlags, preset }, services, io);
}

/** Returns the options that `start` has without any flag. */
function defaultStartOptions(): StartOptions {
  const empty = { switch: false, list: [], text: undefined, integer: undefined };
  const entries = startDeclaration.options.map(({ name, kind }) => [
    name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
    empty[kind],
  ]);
  return Object.fromEntries(entries) as StartOptions;
}

/** The user's settings override the preset, and flags override both. */
function withDevEntries(options: DevOptions, userEntries: readonly ConfigEntry[]): ConfigEntry[] {
  const { containers, containersHost, port, topic } = options;
  const defaults: Record<string, string> = { ...devConfigs };
  if (containers || containersHost !== undefined) {
    defaults["naru.containers.host"] = DOCKER_HOST_NAME;
    defaults["naru.containers.port"] = port === 0 ? "0" : CONTAINERS_PORT;
  }

  const flags = {
    "naru.create.topics": [...topic, settingOf(userEntries, "naru.create.topics") ?? ""].join(" "),
    ...(containersHost !== undefined && { "naru.containers.host": containersHost }),
  };
  return [...entriesOf(defaults), ...userEntries, ...entriesOf(flags)];
}

function entriesOf(settings: Readonly<Record<string, string>>): ConfigEntry[] {
  return Object.entries(settings).map(([key, value]) => ({ key, value, source: "naru dev" }));
}

function describeDifferences(entries: readonly ConfigEntry[]): string[] {
  const lines = (Object.keys(devConfigs) as DevKey[]).flatMap((key) => {
    const [value, defaultValue] = [settingOf(entries, key), brokerConfigs[key].default];
    const effect = (value === devConfigs[key] && effects[key]) || `instead of ${defaultValue}`;
    return value === defaultValue ? [] : `  ${key}=${value} (${effect})`;
  });
  return ["For development only. These settings differ from production:", ...lines];
}
