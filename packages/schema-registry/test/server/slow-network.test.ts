import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { loadFormat } from "../../src/formats/parse-schema.ts";
import { registryApp } from "../../src/rest/registry-app.ts";
import { SchemaStore } from "../../src/store/schema-store.ts";
import { avroRecordBody } from "./simulated-registry.ts";

/** Returns how long two new instances take for one concurrent registration each. */
function firstWritesMs(seed: number): Promise<number> {
  const sim = simulatedRuntime({ seed, networkLatencyMsMax: 250 });
  return sim.run(async () => {
    await startBrokerOn(sim.node(BROKER), { "transaction.state.log.num.partitions": 1 });
    const apps = [];
    for (const name of ["a", "b"]) {
      const kafka = clientOn(sim.node(name));
      apps.push(registryApp(kafka, await SchemaStore.open(kafka, "_schemas")));
    }

    const startMs = sim.clock.monotonicMs();
    const responses = await Promise.all(
      apps.map(async (app, index) =>
        app.request(`/subjects/s${index}/versions`, {
          method: "POST",
          headers: { "content-type": "application/json" },
          body: JSON.stringify(avroRecordBody(`R${index}`)),
        }),
      ),
    );
    assert.deepEqual(
      responses.map(({ status }) => status),
      [200, 200],
    );
    return sim.clock.monotonicMs() - startMs;
  });
}

test("two new instances on a slow network do not keep fencing each other", async () => {
  await loadFormat("AVRO");
  for (let seed = 1; seed <= 12; seed += 1) {
    const durationMs = await firstWritesMs(seed);
    assert.ok(durationMs < 10_000, `seed ${seed} took ${durationMs} ms of virtual time`);
  }
});
