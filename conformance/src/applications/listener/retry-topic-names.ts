import * as path from "node:path";
import type { RetryableTopicOptions } from "@naru/listener";
import { run } from "@naru/harness/processes";
import type { SeededRandom } from "@naru/harness/seeded-random";
import { topicChain } from "../../../../packages/listener/src/retry-topics/topic-chain.ts";
import { librariesOf, springKafkaDirectory, type SpringBootVersion } from "./spring-kafka.ts";

/**
 * Returns random retry topic settings. Unless `isBounded`, some have no maximum delay, which Spring
 * Boot 4 treats as unbounded.
 */
export function randomSettings(dice: SeededRandom, isBounded: boolean): RetryableTopicOptions {
  const delay = dice.between(1, dice.pick([3, 100, 5_000]));
  const multiplier = dice.pick([0, 1, 1.1, 1.5, 2, 2.7, 3, 10]);
  const maxDelay =
    multiplier === 0 || (!isBounded && dice.chance(0.5)) ? 0 : delay + dice.between(1, 60_000);
  const attempts = dice.between(1, maxDelay === 0 ? 10 : 40);
  const route = { suffix: dice.pick(["-state", ".x"]), exceptions: [TypeError] };
  return {
    attempts,
    backoff: { delay, multiplier, maxDelay },
    retryTopicSuffix: dice.pick(["", "-again", ".retry"]),
    dltTopicSuffix: dice.pick(["", ".dlt", "-dead"]),
    exceptionBasedDltRouting: dice.chance(0.2) ? [route] : [],
    topicSuffixingStrategy: dice.pick(["SUFFIX_WITH_DELAY_VALUE", "SUFFIX_WITH_INDEX_VALUE"]),
    sameIntervalTopicReuseStrategy: dice.pick(["SINGLE_TOPIC", "MULTIPLE_TOPICS"]),
    dltStrategy: dice.pick(["ALWAYS_RETRY_ON_ERROR", "FAIL_ON_ERROR", "NO_DLT"]),
  };
}

/** Returns the topic and group names of the retry chain for topic `t` and group `g`. */
export function namesOf(options: RetryableTopicOptions): string {
  const { retries, deadLetters } = topicChain(options);
  const suffixes = ["", ...[...retries, ...deadLetters].map(({ suffix }) => suffix)];
  return suffixes.map((suffix) => `t${suffix} g${suffix}`).join(" ");
}

/** Returns the names that Spring's own classes generate, with one line for each settings object. */
export async function springNamesOf(
  version: SpringBootVersion,
  settings: readonly RetryableTopicOptions[],
): Promise<string[]> {
  const words = ["-XX:TieredStopAtLevel=1", "-cp", path.join(librariesOf(version), "*")];
  const program = path.join(springKafkaDirectory, "RetryTopicNames.java");
  const input = settings.map((each) => `${lineOf(each)}\n`).join("");
  const { code, stdout, stderr } = await run("java", [...words, program], { input });
  if (code !== 0) throw new Error(`Spring named no topics: ${stderr}`);
  return stdout.trim().split("\n");
}

function lineOf(options: RetryableTopicOptions): string {
  const { delay, multiplier, maxDelay } = options.backoff ?? {};
  return [
    options.attempts,
    delay,
    multiplier,
    maxDelay,
    options.retryTopicSuffix,
    options.dltTopicSuffix,
    options.exceptionBasedDltRouting?.[0]?.suffix ?? "",
    options.topicSuffixingStrategy,
    options.sameIntervalTopicReuseStrategy,
    options.dltStrategy,
  ].join("\t");
}
