import assert from "node:assert/strict";
import { test } from "node:test";
import { ScriptedCluster } from "../../scripted-broker.fixture.ts";
import { Admin } from "../admin.ts";

test("an empty or undefined password is rejected", async () => {
  const cluster = await ScriptedCluster.start();
  const admin = new Admin(cluster.client());
  for (const password of ["", undefined as unknown as string]) {
    const alteration = { user: "alice", mechanism: "SCRAM-SHA-256", password } as const;
    const altered = cluster.run(admin.alterUserScramCredentials([alteration]));
    await assert.rejects(altered, { message: /user alice: the password is missing/ });
  }
});
