import { spawn } from "node:child_process";
import { once } from "node:events";
import * as readline from "node:readline";
import { fileURLToPath } from "node:url";
import manifest from "naru/package.json" with { type: "json" };
import { Tally } from "./tally.ts";

/** The script that `npx naru` runs. */
const naru = fileURLToPath(new URL(manifest.bin.naru, import.meta.resolve("naru/package.json")));

/** Reads a topic to its end with `naru consume --json`, and counts the printed records. */
export async function consumeAndCount(
  bootstrapServers: string,
  topic: string,
  partitions: number,
): Promise<Tally> {
  const args = [
    "--from-beginning",
    "--exit-at-end",
    "--json",
    "--bootstrap-server",
    bootstrapServers,
  ];
  const child = spawn(process.execPath, [naru, "consume", topic, ...args], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = once(child, "close");
  const tally = new Tally(partitions);
  for await (const line of readline.createInterface({ input: child.stdout })) {
    const record = JSON.parse(line) as { partition: number; key: string; value: string };
    tally.add(record.partition, record.key, record.value);
  }
  const [code] = (await ended) as [number | null];
  if (code !== 0) throw new Error(`naru consume ${topic} ended with ${code}, expected 0.`);
  return tally;
}
