import assert from "node:assert/strict";
import { nodeRuntime } from "@naru/runtime/node";
import { newDirectory } from "@naru/harness/temp-directories";
import { startSecured } from "@naru/harness/security/secured-broker";
import { RawSession } from "@naru/harness/security/raw-session";
import { TestKeys } from "@naru/harness/security/test-keys";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const { network } = nodeRuntime();
const LOGINS_PER_ROUND = 1_200;
/** Two existing and two unknown users. Each pair shows the noise within its category. */
const names = ["known-1", "known-2", "other-1", "other-2"];
const steps = ["SCRAM, first message", "SCRAM, last message", "PLAIN"];

export const loginTimeBenchmark: Benchmark = {
  name: "login-time",
  about: "Microseconds to reject a wrong password, for existing and unknown users",
  async run(report, { rounds }) {
    await using secured = await startSecured("naru", {
      keys: await TestKeys.make(newDirectory("bench-keys")),
      users: names.slice(0, 2),
      settings: { "connection.failed.authentication.delay.ms": "0" },
    });
    const spreads = new Spreads();
    // Round 0 is a warm-up and is discarded.
    for (let round = 0; round <= rounds; round += 1) {
      const logins = new Spreads();
      for (let count = 0; count < LOGINS_PER_ROUND; count += 1) {
        const name = names[Math.floor(Math.random() * names.length)]!;
        const times = await timeFailedLogins(secured.addresses.SASL_PLAINTEXT, name);
        for (const [index, step] of steps.entries()) logins.of(name, step).add(times[index]!);
      }
      for (const name of round === 0 ? [] : names)
        for (const step of steps) spreads.of(name, step).add(logins.of(name, step).median);
    }
    report.table([
      ["", ...steps],
      ...names.map((name) => [name, ...steps.map((step) => spreads.of(name, step).toString())]),
    ]);
  },
};

/** Authenticates with a wrong password, and returns the duration of each step in microseconds. */
async function timeFailedLogins(address: string, name: string): Promise<number[]> {
  const times: number[] = [];
  const timeExchange = async (session: RawSession, message: string): Promise<string> => {
    const beganMs = performance.now();
    const reply = await session.sendSasl(message);
    times.push((performance.now() - beganMs) * 1_000);
    return reply;
  };
  using scram = await RawSession.open(network, address);
  await scram.handshake("SCRAM-SHA-512");
  const [nonce] = (await timeExchange(scram, `n,,n=${name},r=a`)).split(",");
  assert.match(
    await timeExchange(scram, `c=biws,${nonce},p=${btoa("x".repeat(64))}`),
    /invalid cred/,
  );
  using plain = await RawSession.open(network, address);
  await plain.handshake("PLAIN");
  assert.match(await timeExchange(plain, `\0${name}\0guess`), /Invalid username/);
  return times;
}
