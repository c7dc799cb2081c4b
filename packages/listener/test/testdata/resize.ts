import { threadId } from "node:worker_threads";
import { Hold, Reject, type ListenerRecord } from "@naru/listener";

/** A handler that is a module: what it is told, it does on its thread, and reports by its errors. */
export default async function work(message: string, record: ListenerRecord): Promise<unknown> {
  const { attempt, failure, headers, key, value, partition } = record;
  if (message === "reply") return `${message} without key: ${key === null}`;
  if (headers.get("echo")) return [key, value, headers.get("echo")].map((each) => Buffer.from((each as Buffer).buffer).toString("hex")).join();
  if (message === "reject") throw new Reject("invalid");
  if (message === "returned") return new Reject("invalid");
  if (message === "delayed") throw new Hold("not yet", { delayMs: 60_000 });
  if (message === "wrapped") throw new Error("failed", { cause: new Error("no such image") });
  if (message === "crash" && attempt === 1) process.exit(7);
  if (message === "hold" && attempt === 1) throw new Hold("not yet");
  if (message === "hang" && attempt === 1) {
    await new Promise((_resolve, reject) => {
      record.signal.addEventListener("abort", () => reject(record.signal.reason), { once: true });
    });
  }
  if (message === "busy" && attempt === 1) for (;;);
  const events = `${key?.toString()} ${value?.length} ${headers.get("h")?.toString()} ${partition}`;
  throw new RangeError(`${threadId > 0 ? "on a thread" : "here"}: ${events}; ${failure?.name}`);
}
