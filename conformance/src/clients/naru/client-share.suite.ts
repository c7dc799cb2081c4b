import assert from "node:assert/strict";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { apacheKafkaMissing } from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { repository } from "@naru/harness/brokers/naru";
import { silentLogger } from "@naru/runtime";
import { clientMachine } from "@naru/testing/tools";
import {
  shareBrokerSettings,
  ShareQueue,
  take,
  type ShareScenario,
} from "@naru/harness/share-queue";
import { outputWithoutWarnings } from "@naru/harness/warnings";
import { shareScenarios } from "../../../../packages/client/test/share-scenarios.ts";
import { jobQueueScenarios } from "../../../../packages/listener/test/job-queue-scenarios.ts";
import { shareListenerScenarios } from "../../../../packages/listener/test/share-scenarios.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const example = path.join(repository, "examples/job-queue/src/main.ts");
const LIMIT_MS = 120_000;

/** The share consumer and share listeners behave the same on both brokers. */
export const clientShare: Suite = {
  name: "client-share",
  about: "the share consumer, listeners in a share group, and examples/job-queue",
  targets: bothTargets,
  needs: [],
  checkLimitMs: LIMIT_MS,
  async run({ target, check }) {
    const settings = shareBrokerSettings;
    if (target.name !== "naru") assert.equal(await apacheKafkaMissing(), undefined);
    // The harness's default storage format predates share groups.
    await using broker = await (target.name === "naru"
      ? target.start({ settings })
      : startKafka({ settings, format: [] }));
    let count = 0;
    const runScenario = (title: string, scenario: ShareScenario): Promise<void> =>
      check(title, async () => {
        const kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
        count += 1;
        await using queue = new ShareQueue(`queue${count}`, kafka);
        await scenario(queue);
      });
    // This runs alone, so that no short lock is held while the broker creates its internal topics.
    await runScenario("the first share group of a cluster receives a record", async (queue) => {
      await queue.create(["a"]);
      const consumer = queue.consumer();
      await consumer.accept(await take(consumer, 1));
      await queue.untilDrained();
    });
    const scenarios = Object.entries({ ...shareScenarios, ...shareListenerScenarios });
    for (const [title, scenario] of Object.entries(jobQueueScenarios)) {
      scenarios.push([title, (queue) => scenario(queue, () => spawn(queue, broker.bootstrap))]);
    }
    await Promise.all(scenarios.map(([title, scenario]) => runScenario(title, scenario)));
    if (target.name !== "naru") return;
    await check("examples/job-queue runs", async () => {
      const args = ["--conditions=@naru/source", example];
      const stdout = await outputWithoutWarnings(process.execPath, args, {
        limitMs: LIMIT_MS,
        expected: /failed on attempt|will be retried/,
      });
      assert.match(stdout, /^Resized 59 of 60 images\.$/m);
      assert.match(stdout, /^Dead letter: 13\.png is not an image$/m);
    });
  },
};

function spawn({ name, kafka }: ShareQueue, bootstrapServers: string) {
  const machine = clientMachine(kafka.runtime);
  const client = new Kafka({ bootstrapServers, runtime: machine.runtime, logger: silentLogger });
  return { ...machine, queue: new ShareQueue(name, client) };
}
