import { STRING_BYTES_MAX, type ApiError } from "@naru/protocol";
import type { ConfigDefinition } from "@naru/config";
import type { ConfigTexts } from "./config-layers.ts";

/** The operations of IncrementalAlterConfigs, indexed by their wire values 0 to 3. */
export const alterOperations = ["SET", "DELETE", "APPEND", "SUBTRACT"] as const;

/** One of `alterOperations`. */
export type AlterOperation = (typeof alterOperations)[number];

/** A requested change to one key. */
export interface ConfigChange {
  readonly name: string;
  readonly operation: AlterOperation;
  readonly value: string | null;
}

/** A change to be written as a ConfigRecord. A null value deletes the key. */
export interface ConfigUpdate {
  readonly name: string;
  readonly value: string | null;
}

/** The result of a request: the values that change, or the error. */
export type AlterResult =
  | ApiError
  | {
      readonly error?: undefined;
      readonly updates: readonly ConfigUpdate[];
      /** Lines for the broker's log about keys that have no effect in Naru. */
      readonly notes: readonly string[];
    };

/** The configuration after the changes, or the error. */
export type ChangedConfigs =
  | ApiError
  | { readonly error?: undefined; readonly configs: ReadonlyMap<string, string> };

/** Applies changes to the current configuration. The values are validated afterwards. */
export function applyChanges(
  current: ConfigTexts,
  changes: readonly ConfigChange[],
  {
    definitionOf,
    notAListMessage,
  }: {
    readonly definitionOf: (name: string) => ConfigDefinition | undefined;
    /** Builds the error message for a non-list key. Kafka's differs between topics and brokers. */
    readonly notAListMessage: (name: string, operation: "APPEND" | "SUBTRACT") => string;
  },
): ChangedConfigs {
  const rejection = requestError(changes);
  if (rejection !== undefined) return rejection;

  const configs = new Map(current);
  for (const { name, operation, value } of changes) {
    if (operation === "DELETE") {
      configs.delete(name);
    } else if (operation === "SET") {
      configs.set(name, value ?? "");
    } else {
      const definition = definitionOf(name);
      if (definition?.type !== "list") {
        return { error: "INVALID_CONFIG", message: notAListMessage(name, operation) };
      }
      const before = configs.get(name) ?? definition.default ?? "";
      configs.set(name, changeList(before, operation, value ?? ""));
    }
  }

  return valueTooLongError(configs) ?? { configs };
}

/** Returns an error if APPEND has made a value too long for a ConfigRecord. */
function valueTooLongError(configs: ConfigTexts): ApiError | undefined {
  for (const [name, value] of configs) {
    const sizeBytes = Buffer.byteLength(value);
    if (sizeBytes <= STRING_BYTES_MAX) continue;
    const message = `${name}: the value would be ${sizeBytes} bytes long, but the limit is ${STRING_BYTES_MAX}. Nothing was changed.`;
    return { error: "INVALID_CONFIG", message };
  }
  return undefined;
}

/** Builds the configuration for AlterConfigs, whose entries replace all existing values. */
export function replaceAll(entries: readonly ConfigUpdate[]): ChangedConfigs {
  const changes = entries.map(({ name, value }) => ({ name, value, operation: "SET" as const }));
  const rejection = requestError(changes);
  if (rejection !== undefined) return rejection;
  return { configs: new Map(entries.map(({ name, value }) => [name, value ?? ""])) };
}

/** Returns the updates that turn `before` into `after`. */
export function updatesBetween(before: ConfigTexts, after: ConfigTexts): ConfigUpdate[] {
  const set = [...after].filter(([name, value]) => before.get(name) !== value);
  const removed = [...before.keys()].filter((name) => !after.has(name));
  return [
    ...set.map(([name, value]) => ({ name, value })),
    ...removed.map((name) => ({ name, value: null })),
  ];
}

function requestError(changes: readonly ConfigChange[]): ApiError | undefined {
  if (new Set(changes.map(({ name }) => name)).size < changes.length) {
    return { error: "INVALID_REQUEST", message: "Error due to duplicate config keys" };
  }
  const withoutValue = changes.filter(
    ({ operation, value }) => operation !== "DELETE" && value === null,
  );
  if (withoutValue.length === 0) return undefined;
  const names = withoutValue.map(({ name }) => name).join(",");
  return { error: "INVALID_REQUEST", message: `Null value not supported for : ${names}` };
}

/** Appends values to a comma-separated list without duplicating them, or subtracts them. */
export function changeList(
  before: string,
  operation: "APPEND" | "SUBTRACT",
  value: string,
): string {
  const items = splitList(before);
  for (const item of splitList(value)) {
    const index = items.indexOf(item);
    if (operation === "APPEND" && index === -1) items.push(item);
    if (operation === "SUBTRACT" && index !== -1) items.splice(index, 1);
  }
  return items.join(",");
}

function splitList(text: string): string[] {
  return text
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "");
}
