import type { ToolName } from "@naru/harness/apache-kafka/tools";
import type { ProcessResult } from "@naru/harness/processes";

const GROUP_ERROR = /^Error: | Error: /m;

/** The standard output with which a Kafka tool reports a failure, although it exits with 0. */
const failures: Partial<Record<ToolName, RegExp>> = {
  "kafka-configs": /^The (topic|broker|broker-logger) '.*' doesn't exist|^Error retrieving SCRAM/m,
  "kafka-consumer-groups": GROUP_ERROR,
  "kafka-consumer-perf-test": /^WARNING: Exiting before consuming/m,
  "kafka-share-groups": GROUP_ERROR,
};

/** Returns the exit code that Naru's tool must have, given the result of Kafka's. */
export function expectedCode(
  tool: ToolName,
  { code, stdout }: Pick<ProcessResult, "code" | "stdout">,
): number | null {
  return code === 0 && failures[tool]?.test(stdout) === true ? 1 : code;
}
