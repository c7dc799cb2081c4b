import { execFileSync } from "node:child_process";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { setFlags } from "@naru/harness/brokers/settings";
import { newDirectory } from "@naru/harness/temp-directories";
import { freePort } from "@naru/harness/ports";
import type { Contestant } from "./measured-broker.ts";
import { spawnBroker } from "./spawned-broker.ts";

/** Returns Naru, started through `bin/naru` as users start it. `settings` override the defaults. */
export function naru(
  name: string,
  settings: Readonly<Record<string, string>> = {},
  checkout = repository,
): Contestant {
  return {
    name,
    get version() {
      return `${name}: 'bin/naru start' from the bundle, commit ${commit(checkout)}`;
    },
    unavailableReason: async () => undefined,
    async spawn(options = {}) {
      bundle(checkout);
      const directory = options.directory ?? newDirectory("bench-naru");
      const port = options.port ?? (await freePort());
      const args = ["start", "--data-dir", directory, "--port", String(port)];
      args.push(...setFlags({ ...settings, ...options.settings }));
      const location = { port, directory, env: options.env ?? {} };
      return spawnBroker([path.join(checkout, "bin", "naru"), ...args], location);
    },
  };
}

const bundled = new Set<string>();

/** Rebuilds the bundle once per checkout, so that the current sources are measured. */
export function bundle(checkout = repository): void {
  if (bundled.has(checkout)) return;
  execFileSync(process.execPath, [path.join(checkout, "tools", "bundle.mjs")]);
  bundled.add(checkout);
}

function commit(checkout: string): string {
  const git = (...args: string[]): string =>
    execFileSync("git", ["-C", checkout, ...args], { encoding: "utf8" }).trim();
  const changed = git("status", "--porcelain", "--", "packages") === "" ? "" : " with changes";
  return git("rev-parse", "--short", "HEAD") + changed;
}
