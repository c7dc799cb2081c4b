import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { startTestBroker } from "naru/testing";

test("the cluster is the same after a restart", async () => {
  const dataDir = fs.mkdtempSync(path.join(os.tmpdir(), "orders-"));
  const first = await startTestBroker({ dataDir });
  await first.close();
  await using second = await startTestBroker({ dataDir });
  expect(second.clusterId).toBe(first.clusterId);
});
