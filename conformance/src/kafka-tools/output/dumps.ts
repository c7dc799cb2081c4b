import assert from "node:assert/strict";
import * as path from "node:path";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import type { RunningBroker } from "@naru/harness/brokers/target";
import type { Check } from "../../runner/suite.ts";
import { groups } from "./groups.ts";
import { maskVariableText, withoutIds } from "./normalize-output.ts";

/** The coordinator partitions to dump, their decoders, and the ids whose records are compared. */
const dumps = [
  {
    partition: "__consumer_offsets-0",
    decoder: "--offsets-decoder",
    names: Object.keys(groups).map((name) => `k-${name}`),
  },
  {
    partition: "__transaction_state-0",
    decoder: "--transaction-log-decoder",
    names: ["hanging", "ended", "open"],
  },
] as const;

/** Compares kafka-dump-log's output for the coordinator records of the two brokers. */
export async function checkDumps(
  { naru, kafka }: { readonly naru: RunningBroker; readonly kafka: RunningBroker },
  check: Check,
): Promise<void> {
  using tools = new KafkaTools();
  for (const { partition, decoder, names } of dumps) {
    const dump = async ({ directory }: RunningBroker): Promise<string> => {
      const log = path.join(directory, partition, "00000000000000000000.log");
      return tools.output("kafka-dump-log", [decoder, "--files", log]);
    };
    await check(`kafka-dump-log ${decoder}`, async () => {
      const [actual, kafkaResult] = [await dump(naru), await dump(kafka)];
      for (const name of names) {
        const expected = recordsOf(name, kafkaResult);
        assert.ok(expected.length > 0, name);
        assert.deepEqual(recordsOf(name, actual), expected, name);
      }
    });
  }
}

/** Returns the sorted keys and payloads of the records for a group or transactional id. */
function recordsOf(name: string, dumped: string): string[] {
  return dumped
    .split("\n")
    .filter((line) => line.startsWith("|") && line.includes(`"${name}"`))
    .map((line) => withoutIds(maskVariableText(line.slice(line.indexOf("key:")))))
    .map((line) => line.replace(/"metadataHash":-?\d+/, '"metadataHash":<hash>'))
    .map((line) => line.replaceAll(/\[[\d,]+\]/g, sortIdList))
    .toSorted();
}

/** Sorts a list of partitions that is in hash table order. */
function sortIdList(ids: string): string {
  const numbers = JSON.parse(ids) as number[];
  return JSON.stringify(numbers.toSorted((a, b) => a - b));
}
