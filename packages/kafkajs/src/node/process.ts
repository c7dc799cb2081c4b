import type { Runtime } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import type { ISocketFactoryArgs, KafkaConfig, LogEntry } from "../../types/index.js";

/** Returns an environment variable, or "" if it is unset. */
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
    // A handler's error may contain cycles or bigints, as errors of HTTP and SQL clients do.
    line = JSON.stringify(entry, (key, value: unknown) => (key === "" ? value : String(value)));
  }
  console[consoleMethods[label] ?? "log"](line);
}

/** Returns the Node.js runtime, using `socketFactory` for sockets if it is set. */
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
