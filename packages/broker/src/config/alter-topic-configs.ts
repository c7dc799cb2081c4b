import {
  applyChanges,
  replaceAll,
  updatesBetween,
  type AlterResult,
  type ChangedConfigs,
  type ConfigChange,
  type ConfigUpdate,
} from "./alter-configs.ts";
import type { ConfigTexts } from "./config-layers.ts";
import { topicConfigTable, validateTopicConfigs } from "./validate-topic-configs.ts";

/**
 * Applies IncrementalAlterConfigs to a topic. `nameError` is the error message if the topic name is
 * invalid.
 */
export function alterTopicConfigs(
  current: ConfigTexts,
  changes: readonly ConfigChange[],
  nameError?: string,
): AlterResult {
  const changed = applyChanges(current, changes, {
    definitionOf: (name) => topicConfigTable.get(name),
    notAListMessage: (name, operation) =>
      `Can't ${operation} to key ${name} because its type is not LIST.`,
  });
  return validateChanges(current, changed, nameError);
}

/** Applies AlterConfigs to a topic. Keys that the request omits revert to their defaults. */
export function replaceTopicConfigs(
  current: ConfigTexts,
  entries: readonly ConfigUpdate[],
  nameError?: string,
): AlterResult {
  return validateChanges(current, replaceAll(entries), nameError);
}

function validateChanges(
  current: ConfigTexts,
  changed: ChangedConfigs,
  nameError: string | undefined,
): AlterResult {
  if (changed.error !== undefined) return changed;
  // Kafka validates the topic name after the request's structure and before the values.
  if (nameError !== undefined) return { error: "INVALID_TOPIC_EXCEPTION", message: nameError };
  const updates = updatesBetween(current, changed.configs);
  const names = updates.map(({ name }) => name);
  const message = validateTopicConfigs(changed.configs, names)[0];
  if (message !== undefined) return { error: "INVALID_CONFIG", message };
  const notes = updates.flatMap(({ name, value }) => {
    const definition = topicConfigTable.get(name);
    if (value === null || definition?.state !== "does-not-apply") return [];
    return [`${name} does not apply here. ${definition.doc}`];
  });
  return { updates, notes };
}
