export type {
  TestInputTopic,
  TestOutputTopic,
  TestRecord,
  TestTimes,
} from "./driver/test-topics.ts";
export { TopologyTestDriver } from "./driver/topology-test-driver.ts";
export type { TestDriverOptions } from "./driver/topology-test-driver.ts";
