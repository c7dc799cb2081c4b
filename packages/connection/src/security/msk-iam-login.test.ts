import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { TokenLogin } from "../sasl/sasl-options.ts";
import { mskIamLogin, type AwsSdk } from "./msk-iam-login.ts";

const env = { AWS_ACCESS_KEY_ID: "ENV", AWS_SECRET_ACCESS_KEY: "dummy" };
const runtime = simulatedRuntime({ seed: 1 });

function login(
  options: Record<string, string>,
  variables: Record<string, string>,
  sdk?: AwsSdk,
): TokenLogin {
  const setup = { loadSdk: () => sdk, getEnv: (name: string) => variables[name] };
  return mskIamLogin(new Map(Object.entries(options)), () => {}, setup);
}

/** Returns the access key and the region that a token is signed with. */
async function signer({ token }: TokenLogin, host: string): Promise<string> {
  const url = Buffer.from(
    (await token(runtime, { host, port: 9098 })).value,
    "base64url",
  ).toString();
  const [key, , region] = new URL(url).searchParams.get("X-Amz-Credential")!.split("/");
  return `${key} ${region}`;
}

test("the region comes from the broker's host name, then from the environment", async () => {
  const iam = login({}, { ...env, AWS_REGION: "eu-west-1" });
  assert.equal(
    await signer(iam, "b-1.a.c2.kafka.us-gov-west-1.amazonaws.com"),
    "ENV us-gov-west-1",
  );
  assert.equal(
    await signer(iam, "boot-a.c1.kafka-serverless.cn-north-1.amazonaws.com.cn"),
    "ENV cn-north-1",
  );
  assert.equal(await signer(iam, "localhost"), "ENV eu-west-1");
  await assert.rejects(signer(login({}, env), "localhost"), /Set AWS_REGION/);
});

test("without the AWS SDK, a profile, a role or missing keys fail with an install hint", () => {
  const install = /npm install @aws-sdk\/credential-providers/;
  assert.throws(() => login({}, {}), install);
  assert.throws(() => login({ awsProfileName: "p" }, env), install);
  assert.throws(() => login({ awsRoleArn: "r" }, env), install);
  assert.throws(() => login({ awsProfile: "p" }, env), /Did you mean awsProfileName/);
});

test("an assumed role's credentials are cached until shortly before they expire", async () => {
  let [calls, lifetimeMs] = [0, 60_000];
  const unused = (): never => assert.fail("expected the role to be assumed");
  const sdk: AwsSdk = {
    fromIni: unused,
    fromNodeProviderChain: unused,
    fromTemporaryCredentials: () => () => {
      const expiration = { getTime: () => runtime.clock.nowMs() + lifetimeMs };
      return Promise.resolve({ accessKeyId: `K${++calls}`, secretAccessKey: "dummy", expiration });
    },
  };
  const iam = login({ awsRoleArn: "r" }, { AWS_REGION: "x" }, sdk);
  assert.equal(await signer(iam, "h"), "K1 x");
  lifetimeMs = 3_600_000;
  assert.equal(await signer(iam, "h"), "K2 x");
  assert.equal(await signer(iam, "h"), "K2 x");
});

test("an AWS SDK without the default provider chain fails with an upgrade hint", () => {
  assert.throws(() => login({}, {}, {} as AwsSdk), /too old.*credential-providers@3/);
});
