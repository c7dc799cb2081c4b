import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";

for (const [outageMs, expected] of [
  [5_000, /^$/],
  [15_000, /^admin: no bootstrap server responded .* Retrying\.\nadmin: recovered\.$/],
] as const) {
  test(`admin calls log an outage once if it lasts for 10 s (${outageMs} ms)`, () => {
    const sim = simulatedRuntime({ seed: 1 });
    const lines: string[] = [];
    const kafka = clientOn(sim.node("app"), { ...silentLogger, warn: (line) => lines.push(line) });

    return sim.run(async () => {
      const calls = [kafka.admin().listTopics(), kafka.admin().createTopic({ name: "t" })];
      await sim.clock.after(outageMs);
      await startBrokerOn(sim.node(BROKER));
      await Promise.all(calls);

      assert.match(lines.join("\n"), expected);
    });
  });
}
