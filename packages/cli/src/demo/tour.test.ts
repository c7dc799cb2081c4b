import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { startMonitor } from "@naru/monitor";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { devConfigs } from "../start/dev.ts";
import { monitorOptions, runTour } from "./tour.ts";

interface Script {
  readonly exit: boolean;
  /** `action` starts when the tour prints a line that starts with this text. */
  readonly at?: string;
  readonly action?: (kafka: Kafka, stop: AbortController) => Promise<unknown>;
}

/** Runs the tour in virtual time. The result is its exit code or its error. */
function run({ exit, at, action }: Script): Promise<{ result: unknown; output: string }> {
  const runtime = simulatedRuntime({ seed: 1 });
  return runtime.run(async () => {
    await using broker = await startBroker({ runtime, memory: true, config: devConfigs });
    const { bootstrapServers } = broker;
    await using kafka = new Kafka({ runtime, bootstrapServers });
    await using monitor = await startMonitor(kafka, { ...monitorOptions, history: false });

    const stop = new AbortController();
    let output = "";
    const out = (line: string): void => {
      output += `${line}\n`;
      if (at !== undefined && line.startsWith(at)) void action?.(kafka, stop);
    };
    const io = { out, err: out };

    const tour = { runtime, bootstrapServers, monitor, io, stop: stop.signal, exit };
    const result = await runTour({ ...tour, commandName: "naru" }).catch(String);
    return { result, output };
  });
}

test("the mailer falls behind and catches up, and every order is shipped once", slow, async () => {
  const { result, output } = await run({ exit: true });

  assert.equal(result, 0);
  assert.match(output, /default .* 20 of 20 orders[^]*roundRobin .* 0 of 20 orders/);
  assert.match(output, /mailer: behind[^]* 6 +key .* 0\n[^]*mailer: ok.*\n.*keeping up/);
  assert.match(output, /emails +attempt 1.*\n.*-1000 +attempt 2.*\n.*-2000 +attempt 3.*\n.*-dlt/);
  assert.match(output, / (\d+) orders: \1 shipped once, 0 missing, 0 duplicated/);
  assert.doesNotMatch(output, /.{81}/);
});

test("a duplicated shipment fails the tour", slow, async () => {
  const { result, output } = await run({
    exit: true,
    at: "4/5",
    action: (kafka) => kafka.producer().send({ topic: "shipments", key: "order-1", value: "" }),
  });

  assert.match(output, / 0 missing, 1 duplicated/);
  assert.equal(result, "Error: Not every order was shipped exactly once.");
});

for (const [at, exit, code] of [
  ["1/5", false, 0],
  ["2/5", true, 1],
  ["The console stays open", false, 0],
] as const) {
  test(`a stop signal at "${at}" ends the tour with exit code ${code}`, slow, async () => {
    const { result, output } = await run({ exit, at, action: async (_, stop) => stop.abort() });

    assert.equal(result, code);
    assert.doesNotMatch(output.split(at)[1]!, /^\d\/5/m);
  });
}
