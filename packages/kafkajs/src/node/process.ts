import type { Runtime } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import type { ISocketFactoryArgs, KafkaConfig, LogEntry } from "../../types/index.js";

/** A variable of the environment. */
export function environment(name: "KAFKAJS_LOG_LEVEL" | "NODE_ENV"): string {
  return process.env[name] ?? "";
}

const consoleMethods: Record<string, "error" | "warn" | "info"> = {
  ERROR: "error",
  WARN: "warn",
  INFO: "info",
};

/** Prints an entry as one line of JSON. */
export function printEntry({ namespace, label, log }: LogEntry): void {
  const message = namespace ? `[${namespace}] ${log.message}` : log.message;
  const entry = { level: label, ...log, message };
  let line: string;
  try {
    line = JSON.stringify(entry);
  } catch {
    // A handler's error may have circles or bigints, as those of HTTP and SQL clients do.
    line = JSON.stringify(entry, (key, value: unknown) => (key === "" ? value : String(value)));
  }
  console[consoleMethods[label] ?? "log"](line);
}

/** The machine's clock and network, with the sockets of `socketFactory` if there is one. */
export function runtimeOf({ runtime, socketFactory, ssl }: KafkaConfig): Runtime {
  if (runtime !== undefined) return runtime as Runtime;
  // As in KafkaJS, the timestamps of records, events and logs follow a test's fake clock.
  if (!socketFactory) return nodeRuntime({ usesGlobalDate: true });
  return nodeRuntime({
    usesGlobalDate: true,
    socketFactory: ({ host, port }, onConnect) =>
      socketFactory({ host, port, ssl: (ssl ?? null) as ISocketFactoryArgs["ssl"], onConnect }),
  });
}
