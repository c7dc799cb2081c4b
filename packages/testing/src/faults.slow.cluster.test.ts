import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import { test } from "node:test";
import { nodeRuntime } from "@naru/runtime/node";
import { freePorts } from "./free-ports.ts";
import { withShop } from "./shop.fixture.ts";

test("a broker on real files can be killed and restarted, but cannot lose power", async (context) => {
  const dataDir = fs.mkdtempSync(`${os.tmpdir()}/naru-cluster-`);
  context.after(() => fs.rmSync(dataDir, { recursive: true }));
  await withShop({ time: "real", dataDir }, async ({ cluster, order, untilInSync }) => {
    const broker = cluster.brokers[0]!;
    await assert.rejects(broker.losePower(), /power loss cannot be simulated on real files/);
    await broker.kill();
    await order("book");
    await broker.start();
    await untilInSync(3);
    assert.deepEqual(await cluster.values("orders"), ["book"]);
  });
});

test("a one-way partition lets a record be written, but delays its acknowledgement", () =>
  withShop(
    { time: "real", config: { "broker.session.timeout.ms": 60_000 } },
    async ({ cluster, order }) => {
      await order("pen");
      cluster.disconnect([1, 2, 3], ["clients"], { oneWay: true });
      const ordering = order("book");
      while ((await cluster.values("orders")).length < 2);
      assert.equal(await Promise.race([ordering, Promise.resolve("held")]), "held");
      await cluster.heal();
      await ordering;
      cluster.brokers[0]!.pause();
    },
  ));

test("a reserved port is not allocated twice, even while no broker listens on it", async () => {
  const runtime = nodeRuntime();
  const same = {
    ...runtime,
    random: Object.assign(runtime.random.fork("same"), { integer: () => 0 }),
  };
  const claims = [await freePorts(same, 2), await freePorts(same, 2)];
  for (const claim of claims) await claim.release();
  assert.equal(new Set(claims.flatMap(({ ports }) => ports)).size, 4);
});
