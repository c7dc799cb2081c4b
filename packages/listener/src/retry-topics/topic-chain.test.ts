import assert from "node:assert/strict";
import { test } from "node:test";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import { topicChain } from "./topic-chain.ts";

const doubling = { delay: 1000, multiplier: 2 };
const upTo5s = { ...doubling, maxDelay: 5000 };
const multiple = { sameIntervalTopicReuseStrategy: "MULTIPLE_TOPICS" } as const;
const byIndex = { topicSuffixingStrategy: "SUFFIX_WITH_INDEX_VALUE" } as const;

// The suffixes that Spring generates for the same options. `*` marks a reused topic.
const vectors: readonly [options: RetryableTopicOptions, suffixes: string][] = [
  [{ attempts: 1 }, "-dlt"],
  [{ attempts: 2 }, "-retry -dlt"],
  [{ attempts: 2, backoff: doubling }, "-retry -dlt"],
  [{}, "-retry* -dlt"],
  [{ attempts: 2, ...multiple }, "-retry-1000 -dlt"],
  [{ attempts: 4, backoff: { delay: 3000 }, ...multiple }, "-retry-0 -retry-1 -retry-2 -dlt"],
  [{ attempts: 4, backoff: doubling }, "-retry-1000 -retry-2000 -retry-4000 -dlt"],
  [{ attempts: 6, backoff: upTo5s }, "-retry-1000 -retry-2000 -retry-4000 -retry-5000* -dlt"],
  [
    { attempts: 6, backoff: upTo5s, ...multiple },
    "-retry-1000 -retry-2000 -retry-4000 -retry-5000-0 -retry-5000-1 -dlt",
  ],
  [{ attempts: 6, backoff: upTo5s, ...byIndex }, "-retry-0 -retry-1 -retry-2 -retry-3* -dlt"],
  [
    { attempts: 229, backoff: { ...doubling, maxDelay: 16_000 } },
    "-retry-1000 -retry-2000 -retry-4000 -retry-8000 -retry-16000* -dlt",
  ],
  [
    { attempts: 8, backoff: doubling },
    "-retry-1000 -retry-2000 -retry-4000 -retry-8000 -retry-16000 -retry-32000 -retry-64000 -dlt",
  ],
  [{ attempts: 3, retryTopicSuffix: ".again", dltTopicSuffix: ".dead" }, ".again* .dead"],
  [{ attempts: 2, dltStrategy: "NO_DLT" }, "-retry"],
  [
    { exceptionBasedDltRouting: [{ suffix: "-syntax", exceptions: [SyntaxError] }] },
    "-retry* -syntax-dlt -dlt",
  ],
];

test("topics are named as Spring names them", () => {
  for (const [options, expected] of vectors) {
    const { retries, deadLetters } = topicChain(options);
    const names = [
      ...retries.map(({ suffix, isReused }) => suffix + (isReused ? "*" : "")),
      ...deadLetters.map(({ suffix }) => suffix),
    ];
    assert.equal(names.join(" "), expected, JSON.stringify(options));
  }
});

test("with random delays, topics are named by index", () => {
  const { retries } = topicChain({ attempts: 4, backoff: { ...doubling, random: true } });
  assert.deepEqual(
    retries.map(({ suffix }) => suffix),
    ["-retry-0", "-retry-1", "-retry-2"],
  );
});
