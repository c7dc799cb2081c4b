import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { residentBytes } from "@naru/harness/processes";
import {
  PASSWORD,
  loopbackAddressOf,
  type SecuredBroker,
} from "@naru/harness/security/secured-broker";
import type { TestKeys } from "@naru/harness/security/test-keys";
import { WireConnection } from "@naru/harness/wire/connection";
import type { SuiteContext } from "../runner/suite.ts";

const MIB = 1_048_576;

/** Opens waves of unauthenticated connections. Other clients must still work, in bounded memory. */
export async function checkFloods(
  { check, note, isLong }: Pick<SuiteContext, "check" | "note" | "isLong">,
  { broker, addresses }: SecuredBroker,
  keys: TestKeys,
): Promise<void> {
  const partialFrame = Buffer.alloc(500_000);
  partialFrame.writeInt32BE(524_000);
  const floods = [
    {
      description: "half a TLS handshake",
      count: 1_000,
      address: addresses.SASL_SSL,
      bytes: Buffer.of(22, 3, 1, 2, 0, 1, 0),
    },
    {
      what: "500 KB of a frame",
      count: 600,
      address: addresses.SASL_PLAINTEXT,
      bytes: partialFrame,
    },
  ];
  for (const { description, count, address, bytes } of floods) {
    await check(
      `${description} on ${count} connections does not lock out other clients`,
      async () => {
        const sizes = [await residentBytes(broker.pid)];
        for (let wave = 0; wave < (isLong ? 40 : 2); wave += 1) {
          const unauthenticated = [];
          for (let opened = 0; opened < count; opened += 1) {
            unauthenticated.push(await WireConnection.open(loopbackAddressOf(address)));
            unauthenticated.at(-1)!.send(bytes);
          }
          const sasl = { mechanism: "PLAIN", username: "alice", password: PASSWORD } as const;
          await using kafka = new Kafka({
            bootstrapServers: addresses.SASL_SSL,
            ssl: { ca: keys.authority.certificate },
            sasl,
          });
          await kafka.admin().describeCluster();
          sizes.push(await residentBytes(broker.pid));
          for (const { socket } of unauthenticated) socket.destroy();
        }
        note(
          `${description}: ${sizes.map((size) => Math.round(size / MIB)).join(", ")} MiB before and after each wave`,
        );
        assert.ok(Math.max(...sizes) - sizes[0]! < 200 * MIB);
        // The first waves warm up the allocator. Later ones add only garbage, which V8 collects
        // lazily.
        if (isLong) assert.ok(sizes.at(-1)! - sizes[20]! < 48 * MIB);
      },
    );
  }
}
