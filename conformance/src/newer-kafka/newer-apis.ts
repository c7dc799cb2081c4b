import { apis, type ApiDefinition } from "@naru/protocol";

/**
 * The APIs whose newest version the default Apache Kafka lacks. The suite `newer-kafka` compares
 * those versions.
 */
export const newerApis: readonly ApiDefinition[] = [
  apis.ApiVersions,
  apis.TxnOffsetCommit,
  apis.DeleteGroups,
  apis.UnregisterController,
];

/** Returns the newest version that the default Apache Kafka supports, or -1 if it has none. */
export function newestCommonVersion(api: ApiDefinition): number {
  return api.maxStableVersion - Number(newerApis.includes(api));
}

/** Removes the lines of `newerApis` from the output of kafka-broker-api-versions. */
export function withoutNewerApis(text: string): string {
  const lines = text.split("\n");
  return lines
    .filter((line) => !newerApis.some(({ key }) => line.includes(`(${key}):`)))
    .join("\n");
}
