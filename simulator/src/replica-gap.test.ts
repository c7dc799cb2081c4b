// The last leader lacks a segment above all its checkpoints, so only the later segment shows it.
import assert from "node:assert/strict";
import { replaceFile } from "../../packages/broker/src/log/checkpoint-file.ts";
import { savedRecords, segmentsOf } from "./disk-damage.ts";
import { ordersTest } from "./orders.fixture.ts";

const setup = { topic: { "segment.ms": "1000" }, config: { "naru.journal.bytes": 0 } };

for (const isInterrupted of [false, true]) {
  const when = isInterrupted ? ", even if it is killed before it registers" : "";

  ordersTest(
    `a replica saves the segments after a gap, and does not lead${when}`,
    setup,
    async (rig) => {
      const { cluster } = rig;
      await rig.sendSegments(2, 2, 2);
      await rig.stop("b3", "b2");
      cluster.kill("b1");
      await rig.wait();

      const disk = cluster.disk("b1");
      await disk.unlink(segmentsOf(disk, "orders-0")[1]!);
      for (const name of ["recovery-point", "replication"]) {
        await replaceFile(
          disk,
          `/data/${name}-offset-checkpoint`,
          Buffer.from("0\n1\norders 0 2\n"),
        );
      }

      if (isInterrupted) {
        cluster.start("b1").catch(() => {});
        while (savedRecords(disk) === "") await rig.wait(1);
        cluster.kill("b1");
      }

      await rig.start("b1");
      assert.equal(rig.leader, -1);
      assert.match(savedRecords(cluster.disk("b1")), /<4>.*<5>/s);
      assert.equal(rig.logged(/^ERROR .* orders-0: .*offset 2/).length, 1);

      await rig.start("b2", "b3");
      await rig.assertEverywhere();
    },
  );
}
