import { freePort } from "./ports.ts";
import { RunningProcess } from "./processes.ts";
import { PermanentError, until } from "./waiting.ts";

const START_LIMIT_MS = 50_000;

/** An HTTP server that runs as a child process. */
export interface HttpProcess extends AsyncDisposable {
  readonly url: string;
  readonly process: RunningProcess;
}

/**
 * Starts an HTTP server process, with a free address as its last argument. Resolves when a request
 * for `readyPath` succeeds.
 */
export async function serve(
  command: string,
  args: readonly string[],
  readyPath: string,
): Promise<HttpProcess> {
  const address = `127.0.0.1:${await freePort()}`;
  const running = new RunningProcess(command, [...args, address]);
  const url = `http://${address}`;
  await until(`${command} is ready`, START_LIMIT_MS, async () => {
    if (!running.isRunning) throw new PermanentError(running.output);
    return (await fetch(url + readyPath)).ok || undefined;
  });
  return {
    url,
    process: running,
    async [Symbol.asyncDispose]() {
      running.signal("SIGTERM");
      await running.exited;
    },
  };
}
