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
export function randomSettings(random: SeededRandom, isBounded: boolean): RetryableTopicOptions {
  const delay = random.between(1, random.pick([3, 100, 5_000]));
  const multiplier = random.pick([0, 1, 1.1, 1.5, 2, 2.7, 3, 10]);
  const maxDelay =
    multiplier === 0 || (!isBounded && random.chance(0.5)) ? 0 : delay + random.between(1, 60_000);
  const attempts = random.between(1, maxDelay === 0 ? 10 : 40);
  const route = { suffix: random.pick(["-state", ".x"]), exceptions: [TypeError] };
  return {
    attempts,
    backoff: { delay, multiplier, maxDelay },
    retryTopicSuffix: random.pick(["", "-again", ".retry"]),
    dltTopicSuffix: random.pick(["", ".dlt", "-dead"]),
    exceptionBasedDltRouting: random.chance(0.2) ? [route] : [],
    topicSuffixingStrategy: random.pick(["SUFFIX_WITH_DELAY_VALUE", "SUFFIX_WITH_INDEX_VALUE"]),
    sameIntervalTopicReuseStrategy: random.pick(["SINGLE_TOPIC", "MULTIPLE_TOPICS"]),
    dltStrategy: random.pick(["ALWAYS_RETRY_ON_ERROR", "FAIL_ON_ERROR", "NO_DLT"]),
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
  const args = ["-XX:TieredStopAtLevel=1", "-cp", path.join(librariesOf(version), "*")];
  const program = path.join(springKafkaDirectory, "RetryTopicNames.java");
  const input = settings.map((each) => `${lineOf(each)}\n`).join("");
  const { code, stdout, stderr } = await run("java", [...args, program], { input });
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
