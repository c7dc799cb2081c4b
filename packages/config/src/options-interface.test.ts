import assert from "node:assert/strict";
import { test } from "node:test";
import { exampleConfigs } from "./example-configs.fixture.ts";
import { optionsInterface } from "./options-interface.ts";

test("the generated interface documents the description, Kafka key and default of each option", () => {
  const { acks, "client.rack": rack, "receive.buffer.bytes": buffer } = exampleConfigs;
  const table = { acks, "client.rack": rack, "receive.buffer.bytes": buffer };
  assert.equal(
    optionsInterface("ProducerOptions", table),
    `export interface ProducerOptions {
  /**
   * How many replicas must have a batch before it is acknowledged.
   *
   * Kafka: \`acks\`. Default: \`all\`.
   */
  readonly acks?: "all" | "-1" | "0" | "1" | -1 | 0 | 1 | undefined;
  /**
   * Where this client stands.
   *
   * Kafka: \`client.rack\`. No default.
   */
  readonly clientRack?: string | undefined;
}
`,
  );
});
