import assert from "node:assert/strict";
import { once } from "node:events";
import * as fs from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { silentLogger } from "@naru/runtime";
import { readWholeFile } from "@naru/runtime/node";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { TokenLogin } from "../sasl/sasl-options.ts";
import { securityOptions } from "./security-options.ts";

function login(url: string, options: string): TokenLogin {
  const settings = {
    securityProtocol: "SASL_SSL",
    saslMechanism: "OAUTHBEARER",
    saslOauthbearerTokenEndpointUrl: url,
    saslJaasConfig: `a.OAuthBearerLoginModule required ${options};`,
  } as const;
  return securityOptions(settings, readWholeFile).sasl as TokenLogin;
}

test("tokens from the endpoint are shared, refreshed, and used until expiry if a refresh fails", async (t) => {
  const requests: string[] = [];
  let status = 200;
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      requests.push(`${request.headers.authorization} ${body}`);
      response
        .writeHead(status)
        .end(JSON.stringify({ access_token: `t${requests.length}`, expires_in: 100 }));
    });
  }).listen(0, "127.0.0.1");
  t.after(() => server.close().closeAllConnections());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/token`;
  const { token } = login(url, 'clientId="a" clientSecret="b" scope="x y" extension_pool="p"');
  const runtime = simulatedRuntime({ seed: 1 });
  const at = async (seconds: number): Promise<string> => {
    t.mock.method(runtime.clock, "nowMs", () => seconds * 1_000);
    return (await token(runtime)).value;
  };

  assert.deepEqual(await Promise.all([at(0), at(0)]), ["t1", "t1"]);
  assert.deepEqual(requests, ["Basic YTpi grant_type=client_credentials&scope=x+y"]);
  assert.deepEqual(await token(runtime), { value: "t1", extensions: { pool: "p" } });
  assert.deepEqual([await at(79), await at(80)], ["t1", "t1"]);
  while ((await at(80)) !== "t2") await setImmediate();
  assert.deepEqual(requests, [requests[0], requests[0]]);

  status = 401;
  t.mock.method(runtime.clock, "nowMs", () => 160_000);
  const warning = new Promise<string>(
    (warn) => void token(runtime, undefined, { ...silentLogger, warn }),
  );
  assert.match(await warning, /Could not refresh the OAuth token .*401/);
  assert.equal(await at(179), "t2");
  await assert.rejects(at(180), /\/token failed: .*401.*Check the client ID/);
});

test("OAuth login rejects an invalid token endpoint URL or a missing client secret", () => {
  assert.throws(() => login("idp/token", ""), /needs an https:/);
  assert.throws(() => login("https://idp.invalid", 'clientId="a"'), /clientSecret/);
});

test("an empty token file is a failure of the provider, which is retried", async (t) => {
  const directory = fs.mkdtempSync(`${tmpdir()}/naru-token-`);
  t.after(() => fs.rmSync(directory, { recursive: true }));
  fs.writeFileSync(`${directory}/token`, "");

  const { token } = login(pathToFileURL(`${directory}/token`).href, "");
  await assert.rejects(token(simulatedRuntime({ seed: 1 })), /token is empty/);
});
