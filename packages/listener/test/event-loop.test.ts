// Goal: no loop over records blocks the event loop, and a yield skips no record.
// Method: the client's clock advances by 1 ms for each record, as synchronous work would.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { BROKER, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";
import { silentLogger, type Clock, type Runtime } from "@naru/runtime";

const COUNT = 200;
const record = { topic: "t", value: "v" };
const consumer = { autoOffsetReset: "earliest", maxPollRecords: 2 } as const;
const options = { ...consumer, groupId: "g", topics: ["t"] };

class BusyApplication {
  readonly kafka: Kafka;
  count = 0;
  longestRun = 0;
  onYield = () => {};
  readonly #clock: Clock;
  #run = 0;

  constructor(runtime: Runtime) {
    const base = (this.#clock = runtime.clock);
    const clock = new Proxy(base, {
      get: (_, key) =>
        key === "monotonicMs"
          ? () => base.monotonicMs() + this.count
          : Reflect.get(base, key)?.bind(base),
    });
    this.kafka = new Kafka({
      bootstrapServers: `${BROKER}:9092`,
      runtime: { ...runtime, clock },
      logger: silentLogger,
    });
  }

  /** Returns whether this was the last record. */
  readonly work = (): boolean => {
    if (this.#run === 0) {
      this.#clock.atEndOfTurn(() => {
        this.#run = 0;
        this.onYield();
      });
    }
    this.longestRun = Math.max(this.longestRun, ++this.#run);
    return ++this.count === COUNT;
  };
}

async function listen({ kafka }: BusyApplication, handler: () => unknown) {
  await using listeners = new KafkaListeners(kafka);
  listeners.listen("t", { concurrency: 50, ordering: "none" }, handler);
  await listeners.start();
}

const loops: Record<string, (application: BusyApplication) => Promise<unknown>> = {
  async "for await"({ kafka, work }) {
    for await (const _ of kafka.consumer({ ...options, enableAutoCommit: true })) if (work()) break;
  },
  async batches({ kafka, work }) {
    for await (const { records } of kafka
      .consumer({ ...options, enableAutoCommit: true })
      .batches())
      if (records.some(work)) break;
  },
  async poll({ kafka, work }) {
    const polled = kafka.consumer(options);
    while (!(await polled.poll()).some(work));
  },
  async "a share consumer"({ kafka, work }) {
    const shared = kafka.shareConsumer({
      groupId: "s",
      topics: ["t"],
      shareAcknowledgementMode: "implicit",
    });
    await shared.poll({ timeoutMs: 20_000 });
    await kafka.producer().send(Array.from({ length: COUNT }, () => record));
    for await (const _ of shared) if (work()) break;
  },
  "a synchronous listener": (application) => listen(application, application.work),
  "an asynchronous listener": (application) => listen(application, async () => application.work()),
  sendAll({ kafka, work }) {
    function* source() {
      while (!work()) yield record;
    }
    return kafka.producer().sendAll(source());
  },
};

function withBacklog(program: (application: BusyApplication) => Promise<void>) {
  return withSimulatedBroker(1, async (sim, kafka) => {
    await kafka.producer().send(Array.from({ length: COUNT }, () => record));
    await program(new BusyApplication(sim.node("application")));
  });
}

for (const [name, loop] of Object.entries(loops)) {
  test(`${name} yields to the event loop after 5 ms`, () =>
    withBacklog(async (application) => {
      await loop(application);

      assert.equal(application.count, COUNT);
      assert.ok(application.longestRun <= 7, `${application.longestRun} records without a yield`);
    }));
}

test("a commit during a yield covers only delivered records", () =>
  withBacklog(async (application) => {
    await using reader = application.kafka.consumer({ ...options, enableAutoCommit: false });
    let commit: Promise<void> | undefined;
    application.onYield = () => {
      commit ??= reader.commit();
      reader.stop();
    };

    for await (const _ of reader) application.work();
    await commit;

    const [committed] = await reader.committed(reader.assignment());
    assert.ok(application.count < COUNT);
    assert.equal(committed!.offset, application.count);
  }));
