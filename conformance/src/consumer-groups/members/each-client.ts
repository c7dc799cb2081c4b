import { SkipError, type SuiteContext } from "../../runner/suite.ts";
import type { Client } from "./clients.ts";

/** Skips the current check if any of these clients is unavailable. */
export async function skipUnlessAvailable(clients: readonly Client[]): Promise<void> {
  for (const { need } of clients) {
    const missing = await need.missing();
    if (missing !== undefined) throw new SkipError(missing);
  }
}

/**
 * Runs one check per client, `concurrency` at a time. Each gets a unique name for its group and
 * topic.
 */
export async function checkEachClient(
  { check }: SuiteContext,
  clients: readonly Client[],
  concurrency: number,
  body: (client: Client, name: string) => Promise<void>,
): Promise<void> {
  const queue = [...clients.entries()];
  const work = async (): Promise<void> => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const [index, client] = next;
      await check(client.name, async () => {
        await skipUnlessAvailable([client]);
        await body(client, `group-${index}`);
      });
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}
