import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { test } from "node:test";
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
  assert.deepEqual([await at(79), await at(80)], ["t1", "t2"]);
  status = 401;
  assert.equal(await at(179), "t2");
  await assert.rejects(at(180), /\/token failed: .*401.*Check the client ID/);
});

test("OAuth login rejects an invalid token endpoint URL or a missing client secret", () => {
  assert.throws(() => login("idp/token", ""), /needs an https:/);
  assert.throws(() => login("https://idp.invalid", 'clientId="a"'), /clientSecret/);
});
