import * as fs from "node:fs";
import type * as Client from "@naru/client/tools";
import { decodeText } from "@naru/config";
import { escapeControls, silentLogger } from "@naru/runtime";
import type { Services } from "./services.ts";
import { userShell } from "./shell.ts";
import { exitOnSignal, stopSignal } from "./stop-signal.ts";

/** Creates the `Services` for a real process. The client is imported on first use. */
export async function processServices(): Promise<Services> {
  const { nodeRuntime } = await import("@naru/runtime/node");
  const runtime = nodeRuntime();
  const logger = { ...silentLogger, warn: logToStderr, error: logToStderr };
  const defaults = { runtime, clientId: "naru-cli", logger };

  let handlesStop = false;
  const interrupt = (): void => {
    if (stopSignal.aborted && !handlesStop) exitOnSignal(stopSignal.reason);
  };
  const importClient = async (): Promise<typeof Client> => {
    interrupt();
    stopSignal.addEventListener("abort", interrupt);
    return import("@naru/client/tools");
  };

  return {
    runtime,
    connect: async (bootstrapServers, { endpoints, ...options } = {}) => {
      const { clusterOf } = await importClient();
      return clusterOf({ ...defaults, ...options, bootstrapServers }, endpoints);
    },
    kafka: async (bootstrapServers, options) => {
      const { Kafka } = await importClient();
      return new Kafka({ ...defaults, ...options, bootstrapServers });
    },
    readFile: (path) => fs.createReadStream(path),
    readText: async (path) => decodeText(await fs.promises.readFile(path), path),
    get stop() {
      handlesStop = true;
      return stopSignal;
    },
    commandName: commandName(),
  };
}

/** Returns what the user would type in the current directory to run this command. */
function commandName(): string {
  if (fs.existsSync("bin/naru")) return userShell === "posix" ? "bin/naru" : "bin\\naru";
  return fs.existsSync("node_modules/.bin/naru") ? "npx naru" : "naru";
}

function logToStderr(message: string): void {
  process.stderr.write(`naru: ${escapeControls(message)}\n`);
}
