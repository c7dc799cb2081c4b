import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { mskIamToken, type MskIamOptions } from "./msk-iam-token.ts";

// 2026-01-02T03:04:05Z
const sim = simulatedRuntime({ seed: 1, startMs: 1_767_323_045_000 });
const credentials = {
  accessKeyId: "AKIDEXAMPLE",
  secretAccessKey: "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY",
};

async function urlOf(source: MskIamOptions["credentials"]): Promise<URL> {
  const { value } = await mskIamToken({ region: "eu-west-1", credentials: source })(sim);
  assert.match(value, /^[\w-]+$/);
  return new URL(Buffer.from(value, "base64url").toString());
}

// The expected signatures come from Amazon's signer, with the same time and credentials.
test("an Amazon MSK token has the same signature as one from Amazon's signer", async () => {
  const url = await urlOf(credentials);
  assert.equal(url.host, "kafka.eu-west-1.amazonaws.com");
  assert.equal(url.searchParams.get("Action"), "kafka-cluster:Connect");
  assert.equal(
    url.searchParams.get("X-Amz-Signature"),
    "7cc178453342e479def8e0e69cbff443ca929b5b0426af0f4b64554172c7195d",
  );
});

test("the signature covers the session token of temporary credentials", async () => {
  const url = await urlOf(async () => ({ ...credentials, sessionToken: "SESSION/TOKEN+=" }));
  assert.equal(
    url.searchParams.get("X-Amz-Signature"),
    "c8447f7cf04ba70e3057c09127cf80bdd7f0f15a4583a91e3e56876628d9a537",
  );
});

test("a token does not outlive its credentials", async () => {
  const secondsOf = async (leftMs: number) => {
    const expiration = { getTime: () => sim.clock.nowMs() + leftMs };
    return (await urlOf({ ...credentials, expiration })).searchParams.get("X-Amz-Expires");
  };

  assert.deepEqual([await secondsOf(360_900), await secondsOf(3_600_000)], ["360", "900"]);
  await assert.rejects(secondsOf(999), /credentials have expired/);
});
