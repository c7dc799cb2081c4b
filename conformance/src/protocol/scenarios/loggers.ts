import { calls } from "@naru/harness/wire/calls";
import { errorName } from "@naru/harness/wire/topic";
import type { Scenario } from "./scenario.ts";

const BROKER_LOGGER = 8;
const [SET, DELETE, APPEND, SUBTRACT] = [0, 1, 2, 3];

type Change = readonly [name: string, configOperation: number, value: string | null];

const changes: readonly (readonly [string, string, readonly Change[]])[] = [
  ["a level", "1", [["root", SET, "ERROR"]]],
  ["the finest level", "1", [["root", SET, "TRACE"]]],
  ["the coarsest level", "1", [["root", SET, "FATAL"]]],
  ["no level", "1", [["root", SET, "OFF"]]],
  ["small letters", "1", [["root", SET, "info"]]],
  ["null", "1", [["root", SET, null]]],
  ["an unknown logger", "1", [["nobody", SET, "INFO"]]],
  ["delete", "1", [["root", DELETE, null]]],
  ["delete an unknown logger", "1", [["nobody", DELETE, null]]],
  ["append", "1", [["root", APPEND, "INFO"]]],
  ["subtract", "1", [["root", SUBTRACT, "INFO"]]],
  [
    "twice",
    "1",
    [
      ["root", SET, "INFO"],
      ["root", SET, "WARN"],
    ],
  ],
  [
    "a good and a bad one",
    "1",
    [
      ["root", SET, "INFO"],
      ["nobody", SET, "WARN"],
    ],
  ],
  ["nothing", "1", []],
  ["another broker", "2", [["root", SET, "INFO"]]],
  ["no broker", "", [["root", SET, "INFO"]]],
  ["a broker that is no number", "x", [["root", SET, "INFO"]]],
];

/** Changes and describes the level of `root`, the logger that both brokers have. */
export async function probeLoggers(scenario: Scenario): Promise<void> {
  const describe = async (label: string, resourceName: string): Promise<void> =>
    scenario.probe(`DescribeConfigs of loggers: ${label}`, async (connection) => {
      const resource = { resourceType: BROKER_LOGGER, resourceName };
      const configurationKeys = ["root", "nobody"];
      const draft = { resources: [{ ...resource, configurationKeys }], includeSynonyms: true };
      const { results } = await connection.response(calls.describeConfigs, 4, draft);
      return results;
    });
  for (const [label, resourceName, drafts] of changes) {
    await scenario.probe(`IncrementalAlterConfigs of loggers: ${label}`, async (connection) => {
      const configs = drafts.map(([name, configOperation, value]) => ({
        name,
        configOperation,
        value,
      }));
      const resource = { resourceType: BROKER_LOGGER, resourceName, configs };
      const draft = { resources: [resource], validateOnly: false };
      const { responses } = await connection.response(calls.alterConfigs, 1, draft);
      return responses.map(({ errorCode, errorMessage }) => [errorName(errorCode), errorMessage]);
    });
    await describe(`after ${label}`, "1");
  }
  for (const name of ["2", "", "x"]) await describe(`broker '${name}'`, name);
}
