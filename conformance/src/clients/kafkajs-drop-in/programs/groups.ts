import * as timers from "node:timers/promises";
import type { EachBatchPayload, PartitionAssigner } from "@naru/kafkajs";
import { fieldTypes, type Observations, type Programs } from "../program-context.ts";
import {
  resultOrError,
  collectPayloads,
} from "../../../../../packages/kafkajs/test/observations.ts";

export const groups: Programs = {
  async "heartbeat() while the group rebalances"(fixture) {
    await fixture.send("abc");
    const first = await fixture.consumer();
    const [crashes, rebalances, joins] = [
      collectPayloads(first, "CRASH"),
      collectPayloads(first, "REBALANCING"),
      collectPayloads(first, "GROUP_JOIN"),
    ];
    const observations: Observations = {};
    const eachBatch = async (payload: EachBatchPayload): Promise<void> => {
      if ("error" in observations) {
        observations["goesOnAt"] = payload.batch.firstOffset();
        return;
      }
      payload.resolveOffset("0");
      void (await fixture.consumer()).run({ eachBatch });
      await fixture.until(
        async () => (observations["error"] = await resultOrError(() => payload.heartbeat())),
      );
      observations["isStale"] = payload.isStale();
      throw observations["error"];
    };
    await first.run({ eachBatch });
    await fixture.until(() => observations["goesOnAt"] && joins.length === 2);
    return {
      ...observations,
      crashes,
      rebalances: rebalances.map(fieldTypes),
      joins: joins.map(({ groupProtocol, memberAssignment }) => [
        groupProtocol,
        memberAssignment[fixture.name]!.length,
      ]),
    };
  },

  async "a handler that takes longer than rebalanceTimeout"(fixture) {
    await fixture.send("a");
    const first = await fixture.consumer({ rebalanceTimeout: 1_000 });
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
    const heartbeats = collectPayloads(first, "HEARTBEAT");
    const heartbeatsContinue = await fixture.becomesTrue(() => heartbeats.length > 2);
    await (
      await fixture.consumer({ rebalanceTimeout: 1_000 })
    ).run({ eachMessage: () => timers.setImmediate() });
    const becomesStale = await fixture.becomesTrue(() => payload.isStale());
    finish.resolve();
    return { heartbeatsGoOn: heartbeatsContinue, becomesStale };
  },

  async "an assigner of the program's"(fixture) {
    const { MemberMetadata, MemberAssignment } = fixture.kafkajs.AssignerProtocol;
    const observations: Observations = {};
    const topic = fixture.name;
    const assigner: PartitionAssigner = ({ cluster, groupId }) => ({
      name: "OnlyTheSecond",
      version: 1,
      protocol: ({ topics }) => ({
        name: "OnlyTheSecond",
        metadata: MemberMetadata.encode({ version: 1, topics, userData: Buffer.from("hello") }),
      }),
      async assign({ members, topics }) {
        await cluster.refreshMetadataIfNecessary();
        observations["given"] = [
          topics,
          members.map(({ memberMetadata }) => MemberMetadata.decode(memberMetadata)),
        ];
        observations["cluster"] = [
          cluster.isConnected(),
          cluster.getNodeIds(),
          cluster.findLeaderForPartitions(topic, [1, 0, 7]),
          (await cluster.findGroupCoordinatorMetadata({ groupId })).coordinator,
          (await cluster.metadata()).brokers,
          await cluster.fetchTopicsOffset([
            { topic, partitions: [{ partition: 1 }], fromBeginning: false },
          ]),
        ];
        observations["broker"] = await cluster.findControllerBroker().then(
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
    await fixture.send("abc", 1);
    const consumer = await fixture.consumer({ partitionAssigners: [assigner] });
    const [joins, strays] = [
      collectPayloads(consumer, "GROUP_JOIN"),
      collectPayloads(consumer, "RECEIVED_UNSUBSCRIBED_TOPICS"),
    ];
    await consumer.run({ eachMessage: async () => {} });
    const { members, ...group } = await consumer.describeGroup();
    return {
      ...observations,
      group,
      member: { ...members[0], memberId: "" },
      assignment: joins[0]!.memberAssignment,
      strays: { ...strays[0], memberId: "" },
    };
  },

  async "a join that is refused"(fixture) {
    const consumer = await fixture.consumer({ sessionTimeout: 200 });
    const crashes = collectPayloads(consumer, "CRASH");
    await consumer.run({ eachMessage: async () => {} });
    return {
      crashes,
      noGroup: await resultOrError(() => fixture.consumer({ groupId: "" })),
      heartbeat: await resultOrError(() => fixture.consumer({ heartbeatInterval: 30_000 })),
    };
  },
};
