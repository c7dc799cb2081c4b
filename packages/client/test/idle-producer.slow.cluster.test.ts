// Goal: as the manual says, an open producer keeps its process alive, and a closed one does not.
// Method: an unreferenced timer fires only if something else keeps the process alive. The broker
// stays up, because closing it would close the producer's sockets.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { startTestBroker } from "@naru/testing";

test("an idle producer keeps the process alive until it is closed", async () => {
  await using broker = await startTestBroker({ topics: ["t"] });
  const script = `
    import { Kafka } from "@naru/client";
    const kafka = new Kafka({ bootstrapServers: "${broker.bootstrapServers}" });
    await kafka.producer().send({ topic: "t", value: "x" });
    setTimeout(() => kafka.close().then(() => console.log("closed")), 500).unref();
  `;
  const args = ["--conditions=@naru/source", "--input-type=module", "--eval", script];

  const output = await promisify(execFile)(process.execPath, args, {
    cwd: import.meta.dirname,
    timeout: 25_000,
  });

  assert.deepEqual(output, { stdout: "closed\n", stderr: "" });
});
