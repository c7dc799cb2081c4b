import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker, BROKER, clientOn } from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";
import { KafkaListeners, type ListenerOptions } from "@naru/listener";
import { silentLogger } from "@naru/runtime";

const kinds: ListenerOptions[] = [
  { retry: { attempts: 2 } },
  { retryableTopic: { attempts: 2 }, dltHandler: () => assert.fail() },
  { transactional: true, retry: { attempts: 2 } },
  { reply: true },
  { groupType: "share", retry: { attempts: 2 } },
];

for (const options of sample(kinds)) {
  test(`a listener with ${Object.keys(options)[0]} is named in the messages about failures, hangs and outages`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      const lines: string[] = [];
      const log = (line: string) => void lines.push(line);
      await new KafkaListeners(
        clientOn(sim.node("app"), { ...silentLogger, warn: log, error: log }),
      )
        .listen("t", { ...options, groupId: "billing", stuckAfterMs: 1_000 }, (message) =>
          message === "hang" ? new Promise(() => {}) : assert.fail("invalid"),
        )
        .start();

      await kafka.producer().send(["fail", "hang"].map((value) => ({ topic: "t", value })));
      await sim.clock.after(6_000);
      sim.node(BROKER).crash();
      await sim.clock.after(6_000);

      for (const event of [/invalid/, /still being processed/, /Retrying/])
        assert.match(lines.join(), event);
      // The metadata is shared by all listeners of a client.
      assert.deepEqual(
        lines.filter((line) => !/billing|^metadata:/.test(line)),
        [],
      );
    }));
}
