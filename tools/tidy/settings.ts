import type { Finding } from "./finding.ts";
import { isInside, isSource, isTest, type Tree, type TreeFile } from "./tree.ts";

/** The fields of a configuration key's definition that the check uses. */
interface Setting {
  readonly state: string;
  /** For a topic or group key, the broker key that supplies its default. */
  readonly brokerKey?: string | null;
}

/** The server-side configuration tables, by scope. */
export interface SettingTables {
  readonly broker: Readonly<Record<string, Setting>>;
  readonly topic: Readonly<Record<string, Setting>>;
  readonly group: Readonly<Record<string, Setting>>;
}

const BROKER = "packages/broker/src";
const CONFIG = `${BROKER}/config`;

/** The files that define keys. An occurrence here does not count as a read. */
const definitionFiles = [
  `${CONFIG}/broker-configs`,
  `${CONFIG}/broker-configs.ts`,
  `${CONFIG}/topic-configs.ts`,
  `${CONFIG}/group-configs.ts`,
];

/** Files in the config directory that derive other values from keys, which counts as a read. */
const resolvers = [
  `${CONFIG}/combined-node.ts`,
  `${CONFIG}/config-layers.ts`,
  `${CONFIG}/config-providers.ts`,
  `${CONFIG}/group-config.ts`,
  `${CONFIG}/listeners.ts`,
  `${CONFIG}/share-group-config.ts`,
];

/** Keys whose only effect is validation: unsupported values are rejected. */
const validationOnlyKeys = [
  "process.roles",
  "controller.quorum.voters",
  "controller.quorum.bootstrap.servers",
];

/**
 * Checks that the broker reads every has-effect key, and no does-not-apply key. A read is a
 * property access or destructuring of the camel-case name, or the quoted key. Copying the value to
 * a property of the same name is not a read.
 */
export function checkSettings(tree: Tree, tables: SettingTables): Finding[] {
  const sources = tree.filter(
    (file) => isSource(file) && !isTest(file.path) && isInside(file.path, BROKER),
  );
  const isRead = createReadDetector(
    sources
      .filter(({ path }) => !isInside(path, CONFIG) || resolvers.includes(path))
      .filter(({ path }) => !definitionFiles.some((directory) => isInside(path, directory))),
  );
  const readEntries = Object.entries({ ...tables.topic, ...tables.group }).filter(([key]) =>
    isRead(key),
  );
  const indirectlyReadKeys = new Set(readEntries.map(([, { brokerKey }]) => brokerKey));
  const broker = Object.entries(tables.broker).flatMap(([key, setting]) =>
    checkSetting(key, setting, {
      file: `${CONFIG}/broker-configs.ts`,
      isRead: indirectlyReadKeys.has(key) || isRead(key),
    }),
  );
  const topic = Object.entries(tables.topic).flatMap(([key, setting]) =>
    checkSetting(key, setting, { file: `${CONFIG}/topic-configs.ts`, isRead: isRead(key) }),
  );
  const group = Object.entries(tables.group).flatMap(([key, setting]) =>
    checkSetting(key, setting, { file: `${CONFIG}/group-configs.ts`, isRead: isRead(key) }),
  );
  return [...broker, ...topic, ...group];
}

/** The client's configuration tables. */
export interface ClientSettingTables {
  /** Options that all clients share. The connection package reads some of them. */
  readonly client: Readonly<Record<string, Setting>>;
  readonly producer: Readonly<Record<string, Setting>>;
  readonly consumer: Readonly<Record<string, Setting>>;
}

/** Like `checkSettings`, for client options. Each must be read where its table applies. */
export function checkClientSettings(tree: Tree, tables: ClientSettingTables): Finding[] {
  const sources = tree.filter(
    (file) => isSource(file) && !isTest(file.path) && !file.path.endsWith("-configs.ts"),
  );
  return clientReaders.flatMap(({ table, directories }) => {
    const isRead = createReadDetector(
      sources.filter(({ path }) => directories.some((directory) => isInside(path, directory))),
    );
    const file = `packages/client/src/options/${table}-configs.ts`;
    return Object.entries(tables[table]).flatMap(([key, setting]) =>
      checkSetting(key, setting, { file, isRead: isRead(key) }),
    );
  });
}

const CLIENT = "packages/client/src";

/** The directories in which the options of each table must be read. */
const clientReaders = [
  {
    table: "client",
    directories: [`${CLIENT}/kafka-options.ts`, `${CLIENT}/cluster`, "packages/connection/src"],
  },
  { table: "producer", directories: [`${CLIENT}/producer`, `${CLIENT}/transactions`] },
  { table: "consumer", directories: [`${CLIENT}/consumer`] },
] as const;

function checkSetting(
  key: string,
  { state }: Setting,
  { file, isRead }: { readonly file: string; readonly isRead: boolean },
): Finding[] {
  if (state === "has-effect" && !isRead && !validationOnlyKeys.includes(key)) {
    const message = `${key} is said to have effect, and nothing reads it.`;
    return [{ file, message: `${message} Read it, or say why it does not apply.` }];
  }
  // Keys that are not yet supported are skipped. They cannot be set, and their names may collide
  // with unrelated identifiers.
  if (state === "does-not-apply" && isRead) {
    return [{ file, message: `${key} is said not to apply, and something reads it.` }];
  }
  return [];
}

function createReadDetector(sources: readonly TreeFile[]): (key: string) => boolean {
  const texts = sources.map(({ text }) => text.replaceAll(/^\s*(\w+): \w+\.\1,$/gm, ""));
  return (key) => {
    const quoted = `"${key}"`;
    const name = key.replaceAll(/[.-](\w)/g, (_, letter: string) => letter.toUpperCase());
    const readPattern = new RegExp(String.raw`(?:\.|[{,]\s*)${name}\b(?!:)`);
    return texts.some((text) => text.includes(quoted) || (key !== name && readPattern.test(text)));
  };
}
