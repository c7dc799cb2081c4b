import { adminCalls as admin } from "@naru/harness/wire/admin-calls";
import { createTopic, errorName } from "@naru/harness/wire/topic";
import type { Scenario } from "./scenario.ts";

/** Sends leader election, reassignment and log directory requests to a single-broker cluster. */
export async function probePlacement(scenario: Scenario): Promise<void> {
  await createTopic(scenario.connection, "placed", { partitions: 2 });
  await probeElections(scenario);
  await probeReassignments(scenario);
  await probeLogDirs(scenario);
  await scenario.probe("UnregisterBroker: one that is not there", (connection) =>
    connection.response(admin.unregisterBroker, 0, { brokerId: 7 }),
  );
}

const PREFERRED = 0;
const UNCLEAN = 1;

async function probeElections(scenario: Scenario): Promise<void> {
  const elect = async (
    label: string,
    version: number,
    topicPartitions: { topic: string; partitions: number[] }[] | null,
    electionType = PREFERRED,
  ): Promise<void> =>
    scenario.probe(`ElectLeaders ${version}: ${label}`, async (connection) => {
      const draft = {
        topicPartitions,
        timeoutMs: 5_000,
        ...(version >= 1 ? { electionType } : {}),
      };
      const response = await connection.response(admin.electLeaders, version, draft);
      const replicaElectionResults = response.replicaElectionResults.toSorted((a, b) =>
        a.topic < b.topic ? -1 : 1,
      );
      return { ...response, replicaElectionResults };
    });
  for (const version of [0, 1, 2]) {
    await elect("two partitions", version, [{ topic: "placed", partitions: [0, 1] }]);
    await elect("all", version, null);
    await elect("none", version, []);
    await elect("what is not there", version, [
      { topic: "nowhere", partitions: [0] },
      { topic: "placed", partitions: [0, 7] },
    ]);
  }
  await elect("any leader", 2, [{ topic: "placed", partitions: [1] }], UNCLEAN);
  await elect("any leader of all", 2, null, UNCLEAN);
  await elect("an unknown election", 2, [{ topic: "placed", partitions: [1] }], 5);
  await elect("an unknown election of all", 2, null, 5);
  await elect("a partition twice", 2, [{ topic: "placed", partitions: [0, 0] }]);
  await elect("no partitions of a topic", 2, [{ topic: "placed", partitions: [] }]);
}

async function probeReassignments(scenario: Scenario): Promise<void> {
  const moves: readonly (readonly [string, string, number, number[] | null])[] = [
    ["where it is", "placed", 0, [1]],
    ["to another broker", "placed", 0, [2]],
    ["to another broker beside it", "placed", 0, [1, 2]],
    ["to a broker twice", "placed", 0, [1, 1]],
    ["to a negative broker", "placed", 0, [-1]],
    ["to nobody", "placed", 0, []],
    ["cancelled", "placed", 0, null],
    ["an unknown partition", "placed", 9, [1]],
    ["an unknown topic", "nowhere", 0, [1]],
    ["an unknown partition cancelled", "placed", 9, null],
    ["an unknown topic cancelled", "nowhere", 0, null],
  ];
  for (const version of [0, 1]) {
    for (const [label, name, partitionIndex, replicas] of moves) {
      await scenario.probe(`AlterPartitionReassignments ${version}: ${label}`, (connection) =>
        connection.response(admin.alterPartitionReassignments, version, {
          topics: [{ name, partitions: [{ partitionIndex, replicas }] }],
        }),
      );
    }
  }
  for (const replicas of [[1], [1, 2], []]) {
    await scenario.probe(
      `AlterPartitionReassignments: as many replicas, ${replicas.length}`,
      (connection) =>
        connection.response(admin.alterPartitionReassignments, 1, {
          allowReplicationFactorChange: false,
          topics: [{ name: "placed", partitions: [{ partitionIndex: 0, replicas }] }],
        }),
    );
  }
  const twice = { partitionIndex: 0, replicas: [1] };
  await scenario.probe("AlterPartitionReassignments: a partition twice", (connection) =>
    connection.response(admin.alterPartitionReassignments, 1, {
      topics: [{ name: "placed", partitions: [twice, twice] }],
    }),
  );
  await scenario.probe("AlterPartitionReassignments: none", (connection) =>
    connection.response(admin.alterPartitionReassignments, 1, { topics: [] }),
  );
}

async function probeLogDirs(scenario: Scenario): Promise<void> {
  const logDir = await logDirOf(scenario);
  const directories = { "its own": logDir, another: "/no/such/folder", relative: "data", none: "" };
  for (const version of [1, 2]) {
    for (const [label, path] of Object.entries(directories)) {
      for (const [name, partitions] of [
        ["placed", [0, 1]],
        ["placed", [7]],
        ["nowhere", [0]],
      ] as const) {
        await scenario.probe(
          `AlterReplicaLogDirs ${version}: ${label}, ${name}-${partitions.join()}`,
          async (connection) => {
            const dirs = [{ path, topics: [{ name, partitions: [...partitions] }] }];
            const { results } = await connection.response(admin.alterReplicaLogDirs, version, {
              dirs,
            });
            return results.map(({ topicName, partitions: moved }) => [
              topicName,
              moved.map(({ partitionIndex, errorCode }) => [partitionIndex, errorName(errorCode)]),
            ]);
          },
        );
      }
    }
  }
  await scenario.probe("AlterReplicaLogDirs: nothing", (connection) =>
    connection.response(admin.alterReplicaLogDirs, 2, { dirs: [] }),
  );
}

async function logDirOf(scenario: Scenario): Promise<string> {
  const { results } = await scenario.connection.response(admin.describeLogDirs, 4, {
    topics: null,
  });
  return results[0]!.logDir;
}
