import { Readable } from "node:stream";
import { startBroker, type Broker, type BrokerOptions } from "@naru/broker";
import { Kafka } from "@naru/client";
import { newDirectory } from "@naru/harness/temp-directories";
import { silentLogger, type Clock } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { backup } from "../src/backup/backup.ts";
import { restore } from "../src/backup/restore.ts";
import type { Io } from "../src/io.ts";
import type { Services } from "../src/services.ts";

export const runtime = nodeRuntime();

/** With a higher `speed`, the command's timeouts pass sooner. */
export function servicesOf(speed: number, aheadMs = 0): Services {
  const clock = {
    nowMs: () => runtime.clock.nowMs() + aheadMs,
    monotonicMs: () => speed * runtime.clock.monotonicMs(),
    schedule: (ms, callback) => runtime.clock.schedule(ms, callback),
    atEndOfTurn: (callback) => runtime.clock.atEndOfTurn(callback),
    after: (ms) => runtime.clock.after(ms),
  } as Clock;
  return { runtime: { ...runtime, clock }, stop: new AbortController().signal } as Services;
}

export function ioOf(lines: string[], overrides: Partial<Io>): Io {
  const print = (line: string): void => void lines.push(line);
  const { signal: outputEnded } = new AbortController();
  return { err: print, progress: print, outputEnded, ...overrides } as Io;
}

/** Returns the path of a new archive. */
export async function backUp(dataDir: string, { speed = 1 } = {}): Promise<string> {
  const file = `${newDirectory("archive")}/naru.tar`;
  await backup({ file, dataDir }, servicesOf(speed), ioOf([], {}));
  return file;
}

export async function restoreFrom(
  archive: string | Uint8Array,
  { dataDir = `${newDirectory("restored")}/data`, check = false, aheadMs = 0 } = {},
): Promise<{ dataDir: string; output: string }> {
  const lines: string[] = [];
  const file = typeof archive === "string" ? archive : "-";
  const io = ioOf(lines, { input: Readable.from([archive]) });
  await restore({ file, dataDir, check }, servicesOf(1, aheadMs), io);
  return { dataDir, output: lines.join("\n") };
}

export function start(
  dataDir = newDirectory("data"),
  options: BrokerOptions = {},
): Promise<Broker> {
  return startBroker({ dataDir, port: 0, logger: silentLogger, ...options });
}

export function connect({ bootstrapServers }: Broker): Kafka {
  return new Kafka({ bootstrapServers, logger: silentLogger });
}
