import assert from "node:assert/strict";
import { librariesDirectory, newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { apacheKafka, newerApacheKafka } from "@naru/harness/prerequisites";
import {
  compareWithKafka,
  readKafkaDefinitions,
} from "../../../packages/protocol/codegen/check-against-kafka.ts";
import type { Suite } from "../runner/suite.ts";

const DEFINITIONS_MIN = 270;

/** Compares Naru's message and record definitions with those in Kafka's jars. */
export const codecTables: Suite = {
  name: "codec-tables",
  about: "every message and record is defined as in Kafka's own jars",
  targets: ["naru"],
  needs: [apacheKafka, newerApacheKafka],
  async run({ check, note }) {
    await check("no field of any message differs", () => {
      const definitions = expectedDefinitions();
      note(`${definitions.size} definitions compared`);
      assert.ok(definitions.size >= DEFINITIONS_MIN, `${definitions.size} definitions`);
      assert.deepEqual(compareWithKafka(definitions), []);
    });
  },
};

/** Returns the newer Kafka's definitions, but the default version's for streams groups. */
function expectedDefinitions(): Map<string, string> {
  const isStreams = ([file]: readonly [string, string]): boolean => file.includes("/StreamsGroup");
  const newer = [...readKafkaDefinitions(librariesDirectory(newerKafkaVersion))]
    // AbortedTxn is an entry of the transaction index, which the log reads without a schema.
    .filter((entry) => !isStreams(entry) && !entry[0].endsWith("/AbortedTxn.json"))
    .map(([file, text]): [string, string] => [
      file,
      // Naru released this field under its former name.
      file.endsWith("/TxnOffsetCommitRequest.json")
        ? text.replace("GenerationIdOrMemberEpoch", "GenerationId")
        : text,
    ]);
  return new Map([...newer, ...[...readKafkaDefinitions(librariesDirectory())].filter(isStreams)]);
}
