import * as fs from "node:fs";
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { freePort } from "@naru/harness/ports";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { output, RunningProcess } from "@naru/harness/processes";
import { PermanentError, until } from "@naru/harness/waiting";
import { npmProject } from "./npm-project.ts";

const START_LIMIT_MS = 60_000;
const manifest = path.join(import.meta.dirname, "../../programs/npm-registry/package.json");
const installation = path.join(cacheDirectory, "npm-registry");

export const verdaccio: Prerequisite = npmProject(installation, fs.readFileSync(manifest, "utf8"));

/** A private npm registry on loopback. */
export interface NpmRegistry extends AsyncDisposable {
  readonly url: string;
  /** Variables that give npm this registry, a token for it, and a cache of its own. */
  readonly env: Readonly<Record<string, string>>;
}

/** Starts Verdaccio. It downloads other projects' packages from npm's configured registry. */
export async function startNpmRegistry(directory: string): Promise<NpmRegistry> {
  const address = `127.0.0.1:${await freePort()}`;
  const url = `http://${address}/`;
  const ownPackage = { access: "$all", publish: "$all" };
  const config = {
    storage: "storage",
    max_body_size: "100mb",
    web: { enable: false },
    uplinks: { upstream: { url: (await output("npm", ["config", "get", "registry"])).trim() } },
    packages: {
      naru: ownPackage,
      "@naru/*": ownPackage,
      "**": { access: "$all", proxy: "upstream" },
    },
    log: { type: "stdout", level: "warn" },
  };
  const configFile = path.join(directory, "verdaccio.yaml");
  const npmrc = path.join(directory, "npmrc");
  fs.mkdirSync(directory, { recursive: true });
  fs.writeFileSync(configFile, JSON.stringify(config));
  fs.writeFileSync(npmrc, `//${address}/:_authToken=rehearsal\n`);

  const program = path.join(installation, "node_modules/verdaccio/bin/verdaccio");
  const server = new RunningProcess(process.execPath, [
    program,
    `--config=${configFile}`,
    `--listen=${address}`,
  ]);
  await until("Verdaccio", START_LIMIT_MS, async () => {
    if (!server.isRunning) throw new PermanentError(`Verdaccio exited.\n${server.output}`);
    return fetch(`${url}-/ping`).catch(() => undefined);
  });

  return {
    url,
    env: {
      npm_config_registry: url,
      npm_config_userconfig: npmrc,
      npm_config_cache: path.join(directory, "cache"),
      npm_config_audit: "false",
      npm_config_update_notifier: "false",
    },
    async [Symbol.asyncDispose]() {
      server.signal("SIGKILL");
      await server.exited;
    },
  };
}
