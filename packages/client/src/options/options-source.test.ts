import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConfigOptions } from "@naru/config";
import type {
  ClientKeyOptions,
  ConsumerKeyOptions,
  ProducerOptions,
} from "../generated/options.ts";
import type { clientConfigs } from "./client-configs.ts";
import type { consumerConfigs } from "./consumer-configs.ts";
import { optionsSource } from "./options-source.ts";
import type { producerConfigs } from "./producer-configs.ts";

type Same<One, Other> = [One, Other] extends [Other, One] ? true : false;

test("the generated option interfaces match the types derived from the config tables", () => {
  // This is a compile-time check: a mismatch makes one of these types `false`.
  const same: [
    Same<ClientKeyOptions, ConfigOptions<typeof clientConfigs>>,
    Same<ProducerOptions, ConfigOptions<typeof producerConfigs>>,
    Same<ConsumerKeyOptions, ConfigOptions<typeof consumerConfigs>>,
  ] = [true, true, true];
  assert.equal(same.length, 3);
  assert.match(optionsSource(), /Time to wait for more records[^]*readonly lingerMs\?: number/);
});
