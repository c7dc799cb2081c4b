import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { output } from "@naru/harness/processes";
import { groupRulesFile } from "../runner/java-programs.ts";

const LIMIT_MS = 120_000;

/**
 * Sends each query as a JSON line to a Java program, and returns the results of Kafka's classes.
 */
export async function evaluateInKafka(
  requests: readonly object[],
  program: string = groupRulesFile,
): Promise<unknown[]> {
  const input = requests.map((request) => `${JSON.stringify(request)}\n`).join("");
  const responses = await output("java", javaArgs([program], { logLevel: "ERROR" }), {
    input,
    limitMs: LIMIT_MS,
  });
  return responses
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as unknown);
}
