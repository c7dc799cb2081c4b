// The entry point of the console's worker thread. It posts output lines to the parent thread, and
// shuts down on any message from the parent.
import { once } from "node:events";
import { parentPort, workerData } from "node:worker_threads";
import { startConsole, type ConsoleOptions } from "@naru/console";
import { silentLogger } from "@naru/runtime";
import type { ConsoleLine, ConsoleThreadData } from "./start-console.ts";

const { client, users, port, isInMemory, schemaRegistry } = workerData as ConsoleThreadData;
const post = (line: ConsoleLine): void => parentPort!.postMessage(line, []);
const logWarning = (text: string): void => post({ to: "err", text: `console: ${text}` });
const logIn: ConsoleOptions["logIn"] =
  users &&
  ((username, password) => ({
    ...users,
    sasl: { mechanism: "SCRAM-SHA-512", username, password },
  }));

async function serve(): Promise<void> {
  const webConsole = await startConsole(
    { ...client, logger: { ...silentLogger, warn: logWarning, error: logWarning } },
    { listen: `localhost:${port}`, history: isInMemory ? ":memory:" : true, logIn, schemaRegistry },
  );
  post({ to: "out", text: `The console is at ${webConsole.url}.` });
  await once(parentPort!, "message");
  await webConsole.close();
  process.exit();
}

// A rejection ends the thread, and the parent reports it.
void serve();
