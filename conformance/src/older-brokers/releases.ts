import { kafkaReleases } from "../../../packages/connection/src/kafka-releases.ts";

/** Every Apache Kafka release that the libraries support, oldest first. */
export const releases: readonly string[] = Object.keys(kafkaReleases);

/** The oldest release that the libraries support. */
export const OLDEST: string = releases[0]!;

/** The newest release in the table of API versions. */
export const NEWEST: string = releases.at(-1)!;

/** Returns whether `release` is `minimum` or a later release. */
export function isAtLeast(release: string, minimum: string): boolean {
  return releases.indexOf(release) >= releases.indexOf(minimum);
}

/** Returns the highest version of an API in a release, or -1 if the release lacks the API. */
export function maxVersionIn(release: string, api: string): number {
  const upToRelease = releases.slice(0, releases.indexOf(release) + 1);
  return Math.max(...upToRelease.map((each) => kafkaReleases[each]![api] ?? -1));
}
