// A group's offsets change while a listener does not own their partitions.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import {
  BROKER,
  clientOn,
  startBrokerOn,
  withSimulatedBroker,
} from "@naru/harness/simulation/simulated-broker";
import { bySize, sample } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { allCommits } from "./committed-offsets.ts";

const config = { "offsets.topic.num.partitions": 1 };

test("no record is skipped after a tool moves an offset and keeps its metadata", () =>
  withSimulatedBroker(
    1,
    async (sim, kafka) => {
      await kafka.producer().send(Array.from("abcdef", (key) => ({ topic: "t", key, value: key })));
      const options = {
        groupId: "g",
        ordering: "key",
        consumer: { autoOffsetReset: "earliest" },
      } as const;
      const handleAllBut = async (failing: string): Promise<string> => {
        let handled = "";
        await using listeners = new KafkaListeners(kafka);
        listeners.listen("t", options, (value) => {
          if (value === failing) throw new Error("the account is locked");
          handled += value;
        });
        await listeners.start();
        await sim.clock.after(1_000);
        return handled;
      };
      assert.deepEqual([await handleAllBut("c"), await handleAllBut("c")], ["abdef", ""]);

      const [committed] = await kafka.admin().listConsumerGroupOffsets("g");
      await kafka
        .admin()
        .alterConsumerGroupOffsets("g", [
          { topic: "t", partition: 0, offset: 1, metadata: committed!.metadata! },
        ]);
      assert.equal(await handleAllBut("none"), "bcdef");
    },
    { config },
  ));

for (const groupProtocol of sample(["classic", "consumer"] as const)) {
  for (let seed = 1; seed <= bySize({ small: 1, medium: 4, large: 30 }); seed += 1) {
    test(`a member that returns from an outage does not rewind a ${groupProtocol} group, seed ${seed}`, () => {
      const sim = simulatedRuntime({ seed, isFast: true, networkLatencyMsMax: 100 });
      const listen = (host: string, handlerMs: number) => {
        const kafka = new Kafka({
          bootstrapServers: `${BROKER}:9092`,
          runtime: sim.node(host),
          logger: silentLogger,
        });
        const consumer = { groupProtocol, autoOffsetReset: "earliest" } as const;
        return new KafkaListeners(kafka)
          .listen("t", { groupId: "g", commitIntervalMs: 200, consumer }, () =>
            sim.clock.after(handlerMs),
          )
          .start();
      };

      return sim.run(async () => {
        await startBrokerOn(sim.node(BROKER), config);
        const kafka = clientOn(sim.node("operator"));
        await kafka.producer().send(Array.from({ length: 300 }, () => ({ topic: "t", value: "" })));
        await listen("returning", 300);
        await sim.clock.after(2_000);

        sim.links.partition(["returning"], [BROKER]);
        await listen("other", 0);
        await sim.clock.after(60_000);
        sim.links.heal();
        await sim.clock.after(40_000);

        const offsets = (await allCommits(kafka)).map(({ offset }) => offset);
        assert.deepEqual(new Set(offsets.slice(offsets.indexOf(300))), new Set([300]));
        assert.equal((await kafka.admin().describeConsumerGroups(["g"]))[0]!.members.length, 2);
      });
    });
  }
}
