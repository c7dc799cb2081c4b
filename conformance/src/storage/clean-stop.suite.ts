import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { until } from "@naru/harness/waiting";
import { WireConnection } from "@naru/harness/wire/connection";
import { createTopic } from "@naru/harness/wire/topic";
import { bothTargets, type Suite } from "../runner/suite.ts";
import { NumberWriter } from "./acknowledged-load.ts";

const ROUNDS = 3;
const NUMBERS_MIN = 200;

/**
 * Checks that SIGTERM under load writes the clean shutdown marker, so the next start skips
 * recovery.
 */
export const cleanStop: Suite = {
  name: "clean-stop",
  about:
    "SIGTERM under load writes the clean shutdown marker, and the next start needs no recovery",
  targets: bothTargets,
  needs: [],
  async run({ target, check, directory }) {
    const data = path.join(directory, "data");
    const marker = path.join(data, ".kafka_cleanshutdown");
    let broker: RunningBroker | undefined = await target.start({ directory: data });
    {
      using connection = await WireConnection.open(broker);
      await createTopic(connection, "numbers", { partitions: 2 });
    }
    const writers = [0, 1].map(
      (partition) => new NumberWriter({ topic: "numbers", partition }, () => broker),
    );
    for (const writer of writers) writer.start();
    for (let round = 1; round <= ROUNDS; round += 1) {
      await check(`round ${round}: a stop under load needs no recovery`, async () => {
        const before = writers.map(({ count }) => count);
        await until("some load", 15_000, () =>
          writers.every(({ count }, i) => count > before[i]! + NUMBERS_MIN) ? true : undefined,
        );
        const stopped = broker!;
        broker = undefined;
        await stopped.stop();
        assert.ok(fs.existsSync(marker), "the marker of a clean stop was not written");
        broker = await target.start({ directory: data });
        assert.ok(!fs.existsSync(marker), "the marker outlived the next start");
        if (target.name === "naru")
          assert.doesNotMatch(broker.output(), /verified|recover|unclean/);
      });
    }
    await check("each number is stored once, at its acknowledged offset", async () => {
      await Promise.all(writers.map((writer) => writer.stop()));
      using connection = await WireConnection.open(broker!);
      for (const writer of writers) await writer.check(connection);
    });
    await broker.stop();
  },
};
