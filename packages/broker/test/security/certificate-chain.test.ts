import assert from "node:assert/strict";
import { test } from "node:test";
import { makeCertificate } from "@naru/harness/security/test-keys";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { BrokerConfig } from "../../src/config/broker-config.ts";
import { readBrokerOptions } from "../../src/server/broker-options.ts";
import { ListenerCertificates } from "../../src/server/security/listener-certificates.ts";
import { loggerInto } from "../crash-guarantees.ts";

const DAY_MS = 86_400_000;
const VALIDITY_MS = 3_653 * DAY_MS;

test("a chain certificate is reported once when it is expiring, expired or omitted", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const nowMs = runtime.clock.nowMs();
  const issuer = await makeCertificate({ subject: "CN=Old", nowMs: nowMs - VALIDITY_MS + DAY_MS });
  const renew = async (chain = issuer.certificate): Promise<BrokerConfig> => {
    const leaf = await makeCertificate({ subject: "CN=a", names: ["a"], issuer, nowMs });
    const config = {
      "ssl.keystore.type": "PEM",
      "ssl.keystore.key": leaf.key,
      "ssl.keystore.certificate.chain": leaf.certificate + chain,
    };
    return readBrokerOptions({ dataDir: "/data", config }).config;
  };

  const lines: string[] = [];
  const certificates = new ListenerCertificates(
    {
      runtime,
      logger: loggerInto(lines),
      listenerName: "SSL",
      clientAuth: "none",
      isBetweenNodes: false,
      servers: new Map(),
    },
    await renew(),
  );
  const first = certificates.server;

  runtime.clock.jumpWall(2 * DAY_MS);
  for (const _ of [1, 2]) certificates.reload(await renew());

  assert.notEqual(certificates.server, first);
  assert.deepEqual(lines.join().match(/CN=Old \w+/g), ["CN=Old expires", "CN=Old expired"]);

  for (const _ of [1, 2]) certificates.reload(await renew(""));
  assert.equal(lines.filter((line) => /no chain certificates.*CN=Old/.test(line)).length, 1);
});
