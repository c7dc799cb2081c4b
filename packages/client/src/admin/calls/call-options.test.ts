import assert from "node:assert/strict";
import { test } from "node:test";
import { ProtocolError } from "@naru/protocol";
import { ScriptedCluster } from "../../scripted-broker.fixture.ts";
import { requestTimeoutMs, withAdminRetries } from "./call-options.ts";

test("a timeout during a retry has the previous error as its cause", async () => {
  const cluster = await ScriptedCluster.start();
  const cause = new ProtocolError("NOT_CONTROLLER", "Moved.");
  const failures = [cause];
  const attempt = (): Promise<void> =>
    failures.pop() ? Promise.reject(cause) : new Promise(() => {});

  const call = withAdminRetries(cluster.client(), "call", { timeoutMs: 500 }, attempt);
  await assert.rejects(cluster.run(call), { cause, message: /500 ms\. Last error: Moved\.$/ });
});

test("the timeout in a request is limited by the client's request timeout", async () => {
  const client = (await ScriptedCluster.start()).client({ requestTimeoutMs: 45_000 });
  const sent = [undefined, 1.5, 50_000].map((timeoutMs) => requestTimeoutMs(client, { timeoutMs }));
  assert.deepEqual(sent, [45_000, 2, 45_000]);
});
