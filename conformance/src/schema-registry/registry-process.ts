import * as fs from "node:fs";
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { naruCommand } from "@naru/harness/brokers/naru";
import { RunningProcess } from "@naru/harness/processes";
import { npmProject } from "../packaging/npm-project.ts";

/** The directory of the third-party programs that test the registry. */
export const registryPrograms = path.join(import.meta.dirname, "../../programs/schema-registry");

const directory = path.join(cacheDirectory, "schema-registry-clients");
/** An npm project with the third-party JavaScript clients. */
export const javaScriptClients = {
  directory,
  need: npmProject(directory, fs.readFileSync(path.join(registryPrograms, "package.json"), "utf8")),
};

/** A `naru schema-registry` process. Disposing of it sends SIGKILL. */
export interface RegistryProcess extends AsyncDisposable {
  readonly url: string;
}

/** Starts a registry on a free port, and waits until it listens. */
export async function startRegistryProcess(
  bootstrap: string,
  { topic = "_schemas" } = {},
): Promise<RegistryProcess> {
  const child = new RunningProcess(naruCommand, [
    "schema-registry",
    "--bootstrap-server",
    bootstrap,
    "--port",
    "0",
    "--topic",
    topic,
  ]);
  return {
    url: /http:\S+\d/.exec(await child.line(0))![0],
    async [Symbol.asyncDispose]() {
      child.signal("SIGKILL");
      await child.exited;
    },
  };
}
