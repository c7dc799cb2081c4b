import * as timers from "node:timers/promises";
import type { EachBatchPayload, PartitionAssigner } from "@naru/kafkajs";
import { shape, type Notes, type Programs } from "../program-context.ts";
import { outcome, payloads } from "../../../../../packages/kafkajs/test/observations.ts";

export const groups: Programs = {
  async "heartbeat() while the group rebalances"(stage) {
    await stage.send("abc");
    const first = await stage.consumer();
    const [crashes, rebalances, joins] = [
      payloads(first, "CRASH"),
      payloads(first, "REBALANCING"),
      payloads(first, "GROUP_JOIN"),
    ];
    const notes: Notes = {};
    const eachBatch = async (payload: EachBatchPayload): Promise<void> => {
      if ("error" in notes) {
        notes["goesOnAt"] = payload.batch.firstOffset();
        return;
      }
      payload.resolveOffset("0");
      void (await stage.consumer()).run({ eachBatch });
      await stage.until(async () => (notes["error"] = await outcome(() => payload.heartbeat())));
      notes["isStale"] = payload.isStale();
      throw notes["error"];
    };
    await first.run({ eachBatch });
    await stage.until(() => notes["goesOnAt"] && joins.length === 2);
    return {
      ...notes,
      crashes,
      rebalances: rebalances.map(shape),
      joins: joins.map(({ groupProtocol, memberAssignment }) => [
        groupProtocol,
        memberAssignment[stage.name]!.length,
      ]),
    };
  },

  async "a handler that takes longer than rebalanceTimeout"(stage) {
    await stage.send("a");
    const first = await stage.consumer({ rebalanceTimeout: 1_000 });
    const [called, finish] = [
      Promise.withResolvers<EachBatchPayload>(),
      Promise.withResolvers<void>(),
    ];
    await first.run({
      async eachBatch(payload) {
        called.resolve(payload);
        await finish.promise;
      },
    });
    const payload = await called.promise;
    const heartbeats = payloads(first, "HEARTBEAT");
    const heartbeatsContinue = await stage.happens(() => heartbeats.length > 2);
    await (
      await stage.consumer({ rebalanceTimeout: 1_000 })
    ).run({ eachMessage: () => timers.setImmediate() });
    const becomesStale = await stage.happens(() => payload.isStale());
    finish.resolve();
    return { heartbeatsGoOn: heartbeatsContinue, becomesStale };
  },

  async "an assigner of the program's"(stage) {
    const { MemberMetadata, MemberAssignment } = stage.kafkajs.AssignerProtocol;
    const notes: Notes = {};
    const topic = stage.name;
    const assigner: PartitionAssigner = ({ cluster, groupId }) => ({
      name: "OnlyTheSecond",
      version: 1,
      protocol: ({ topics }) => ({
        name: "OnlyTheSecond",
        metadata: MemberMetadata.encode({ version: 1, topics, userData: Buffer.from("hello") }),
      }),
      async assign({ members, topics }) {
        await cluster.refreshMetadataIfNecessary();
        notes["given"] = [
          topics,
          members.map(({ memberMetadata }) => MemberMetadata.decode(memberMetadata)),
        ];
        notes["cluster"] = [
          cluster.isConnected(),
          cluster.getNodeIds(),
          cluster.findLeaderForPartitions(topic, [1, 0, 7]),
          (await cluster.findGroupCoordinatorMetadata({ groupId })).coordinator,
          (await cluster.metadata()).brokers,
          await cluster.fetchTopicsOffset([
            { topic, partitions: [{ partition: 1 }], fromBeginning: false },
          ]),
        ];
        notes["broker"] = await cluster.findControllerBroker().then(
          () => "a broker",
          ({ name }: Error) => name,
        );
        const assignment = { [topic]: [1], unsubscribed: [0] };
        return [
          {
            memberId: members[0]!.memberId,
            memberAssignment: MemberAssignment.encode({
              version: 1,
              assignment,
              userData: Buffer.alloc(0),
            }),
          },
        ];
      },
    });
    await stage.send("abc", 1);
    const consumer = await stage.consumer({ partitionAssigners: [assigner] });
    const [joins, strays] = [
      payloads(consumer, "GROUP_JOIN"),
      payloads(consumer, "RECEIVED_UNSUBSCRIBED_TOPICS"),
    ];
    await consumer.run({ eachMessage: async () => {} });
    const { members, ...group } = await consumer.describeGroup();
    return {
      ...notes,
      group,
      member: { ...members[0], memberId: "" },
      assignment: joins[0]!.memberAssignment,
      strays: { ...strays[0], memberId: "" },
    };
  },

  async "a join that is refused"(stage) {
    const consumer = await stage.consumer({ sessionTimeout: 200 });
    const crashes = payloads(consumer, "CRASH");
    await consumer.run({ eachMessage: async () => {} });
    return {
      crashes,
      noGroup: await outcome(() => stage.consumer({ groupId: "" })),
      heartbeat: await outcome(() => stage.consumer({ heartbeatInterval: 30_000 })),
    };
  },
};
