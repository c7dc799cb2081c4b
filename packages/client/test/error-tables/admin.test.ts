import type { InterceptedRequest } from "@naru/broker/tools";
import type { Admin } from "@naru/client";
import { codeOf, ZERO_UUID } from "@naru/protocol";
import type { OffsetFetchResponse } from "@naru/protocol/messages/offset-fetch";
import { table } from "./admin-table.ts";
import { checkReactions } from "./check-reactions.ts";
import type { Scenario } from "./error-rig.ts";

const options = { timeoutMs: 1_500 };
const where = { topic: "t", partition: 0 };
const topic = { type: "topic", name: "t" } as const;
const voter = { voterId: 2, voterDirectoryId: ZERO_UUID };
const acl = {
  resourceType: "topic",
  resourceName: "t",
  patternType: "literal",
  principal: "User:u",
  host: "*",
  operation: "read",
  permissionType: "allow",
} as const;
const LOOKUPS = new Set(["ApiVersions", "Metadata", "FindCoordinator"]);

type Call = (admin: Admin) => Promise<unknown>;

/** A call that the broker handles. Group "g" has an offset. */
function real(call: Call): Scenario {
  return {
    async start({ kafka, helperClient }) {
      await helperClient.admin().alterConsumerGroupOffsets("g", [{ ...where, offset: 0 }]);
      return () => call(kafka.admin());
    },
  };
}

/** A call that succeeds without any effect, so that it can be repeated. */
function accepted(call: Call): Scenario {
  return {
    start:
      ({ kafka }) =>
      () =>
        call(kafka.admin()),
    handle: (request: InterceptedRequest) =>
      LOOKUPS.has(request.api) ? request.handle() : request.fail("NONE"),
  };
}

/** Like `accepted`, for a response whose failed form has no items. */
function respondingWith(call: Call, items: object): Scenario {
  return {
    ...accepted(call),
    handle: (request) =>
      LOOKUPS.has(request.api) ? request.handle() : { throttleTimeMs: 0, errorCode: 0, ...items },
  };
}

/** A call to an API for which the broker has no failed response. */
function byPartition(call: Call): Scenario {
  const result = { partitionIndex: 0, lowWatermark: -1, activeProducers: [] };
  return {
    start:
      ({ kafka }) =>
      () =>
        call(kafka.admin()),
    fail: (_, error) => ({
      throttleTimeMs: 0,
      topics: [{ name: "t", partitions: [{ ...result, errorCode: codeOf(error) }] }],
    }),
  };
}

const partitions = [{ partitionIndex: 0, errorCode: 0 }];
const shareTopics = {
  responses: [{ topicName: "t", topicId: ZERO_UUID, errorCode: 0, partitions }],
};

checkReactions(table, {
  "Metadata (describeTopics)": real((admin) => admin.describeTopic("t", options)),
  CreateTopics: accepted((admin) => admin.createTopic({ name: "u" }, options)),
  DeleteTopics: accepted((admin) => admin.deleteTopic("t", options)),
  CreatePartitions: accepted((admin) =>
    admin.createPartitions([{ name: "t", totalCount: 2 }], options),
  ),
  "ElectLeaders (partition)": accepted((admin) =>
    admin.electLeaders("preferred", [where], options),
  ),
  AlterPartitionReassignments: real((admin) =>
    admin.alterPartitionReassignments([{ ...where, targetReplicas: [1] }], options),
  ),
  ListPartitionReassignments: accepted((admin) =>
    admin.listPartitionReassignments([where], options),
  ),
  ListOffsets: accepted((admin) => admin.listOffsets([where], options)),
  DeleteRecords: byPartition((admin) =>
    admin.deleteRecords([{ ...where, beforeOffset: 0 }], options),
  ),

  DescribeConfigs: accepted((admin) => admin.describeConfigs([topic], options)),
  IncrementalAlterConfigs: accepted((admin) => admin.incrementalAlterConfigs([topic], options)),
  ListConfigResources: accepted((admin) => admin.listConfigResources([], options)),

  FindCoordinator: real((admin) => admin.describeClassicGroups(["g"], options)),
  ListGroups: accepted((admin) => admin.listGroups(options)),
  DescribeGroups: real((admin) => admin.describeClassicGroups(["g"], options)),
  ConsumerGroupDescribe: real((admin) => admin.describeConsumerGroups(["g"], options)),
  DeleteGroups: accepted((admin) => admin.deleteConsumerGroups(["g"], options)),
  LeaveGroup: respondingWith(
    (admin) => admin.removeMembersFromConsumerGroup("g", { ...options, groupInstanceIds: ["i"] }),
    { members: [{ memberId: "", groupInstanceId: "i", errorCode: 0 }] },
  ),
  "OffsetFetch (group)": real((admin) => admin.listConsumerGroupOffsets("g", options)),
  "OffsetFetch (partition)": {
    ...real((admin) => admin.listConsumerGroupOffsets("g", options)),
    fail: (request, error) =>
      request.handle(request.body, (response: OffsetFetchResponse) => {
        const copy = structuredClone(response);
        copy.groups[0]!.topics[0]!.partitions[0]!.errorCode = codeOf(error);
        return copy;
      }),
  },
  OffsetCommit: accepted((admin) =>
    admin.alterConsumerGroupOffsets("g", [{ ...where, offset: 0 }], options),
  ),
  OffsetDelete: respondingWith((admin) => admin.deleteConsumerGroupOffsets("g", [where], options), {
    topics: [{ name: "t", partitions }],
  }),

  ShareGroupDescribe: accepted((admin) => admin.describeShareGroups(["s"], options)),
  DescribeShareGroupOffsets: accepted((admin) => admin.listShareGroupOffsets("s", options)),
  AlterShareGroupOffsets: respondingWith(
    (admin) => admin.alterShareGroupOffsets("s", [{ ...where, startOffset: 0 }], options),
    shareTopics,
  ),
  DeleteShareGroupOffsets: respondingWith(
    (admin) => admin.deleteShareGroupOffsets("s", ["t"], options),
    shareTopics,
  ),

  ListTransactions: accepted((admin) => admin.listTransactions(options)),
  DescribeTransactions: accepted((admin) => admin.describeTransactions(["x"], options)),
  InitProducerId: accepted((admin) => admin.fenceProducers(["x"], options)),
  "DescribeProducers (leader)": byPartition((admin) => admin.describeProducers([where], options)),
  "DescribeProducers (named broker)": byPartition((admin) =>
    admin.describeProducers([where], { ...options, brokerId: 1 }),
  ),
  WriteTxnMarkers: accepted((admin) =>
    admin.abortTransaction(
      { ...where, producerId: 1, producerEpoch: 0, coordinatorEpoch: 0 },
      options,
    ),
  ),

  DescribeAcls: accepted((admin) => admin.describeAcls({}, options)),
  CreateAcls: accepted((admin) => admin.createAcls([acl], options)),
  DeleteAcls: accepted((admin) => admin.deleteAcls([acl], options)),
  DescribeClientQuotas: accepted((admin) => admin.describeClientQuotas(undefined, options)),
  AlterClientQuotas: accepted((admin) =>
    admin.alterClientQuotas([{ entity: { user: "u" }, quotas: {} }], options),
  ),
  DescribeUserScramCredentials: accepted((admin) =>
    admin.describeUserScramCredentials([], options),
  ),
  AlterUserScramCredentials: accepted((admin) =>
    admin.alterUserScramCredentials(
      [{ user: "u", mechanism: "SCRAM-SHA-256", password: null }],
      options,
    ),
  ),

  DescribeCluster: accepted((admin) => admin.describeCluster(options)),
  DescribeLogDirs: real((admin) => admin.describeLogDirs([1], options)),
  AlterReplicaLogDirs: accepted((admin) =>
    admin.alterReplicaLogDirs([{ ...where, brokerId: 1, logDir: "/data" }], options),
  ),
  UpdateFeatures: accepted((admin) => admin.updateFeatures([], options)),
  DescribeQuorum: real((admin) => admin.describeMetadataQuorum(options)),
  AddRaftVoter: accepted((admin) => admin.addRaftVoter({ ...voter, endpoints: [] }, options)),
  RemoveRaftVoter: accepted((admin) => admin.removeRaftVoter(voter, options)),
  UnregisterBroker: accepted((admin) => admin.unregisterBroker(2, options)),
});
