import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { hasCommand, output } from "@naru/harness/processes";
import { bothTargets, type Suite } from "../runner/suite.ts";
import {
  buildGoProgram,
  memoizedNeed,
  pythonWithSchemaRegistry as python,
} from "../runner/toolchains.ts";
import { javaScriptClients, registryPrograms, startRegistryProcess } from "./registry-process.ts";

const LIMIT_MS = 120_000;
const goClient = path.join(cacheDirectory, "franz-go-sr");
const goBuild = memoizedNeed(async () =>
  (await hasCommand("go"))
    ? buildGoProgram(goClient, path.join(registryPrograms, "franz-go"))
    : "Go is not installed",
);

const clients = {
  "@kafkajs/confluent-schema-registry: three formats with references": [
    process.execPath,
    "kafkajs-client.cjs",
  ],
  "@confluentinc/schemaregistry: Protobuf descriptors and header ids": [
    process.execPath,
    "confluent-client.cjs",
  ],
  "confluent-kafka for Python: three formats, lookups and deletion": [
    python.command,
    "python_client.py",
  ],
  "franz-go sr: references, compatibility, modes and deletion": [goClient],
} as const;

/** Runs each third-party client against an empty registry. */
export const schemaRegistryClients: Suite = {
  name: "schema-registry-clients",
  about: "JavaScript, Python and Go clients work with the schema registry",
  targets: bothTargets,
  needs: [javaScriptClients.need, python.need, goBuild],
  checkLimitMs: LIMIT_MS,
  async run({ target, check }) {
    await using broker = await target.start();
    const env = { NODE_PATH: path.join(javaScriptClients.directory, "node_modules") };
    for (const [index, [name, [command, ...args]]] of Object.entries(clients).entries()) {
      await check(name, async () => {
        await using registry = await startRegistryProcess(broker.bootstrap, {
          topic: `schemas-${index}`,
        });
        await output(command, [...args, registry.url], {
          cwd: registryPrograms,
          env,
          limitMs: LIMIT_MS,
        });
      });
    }
  },
};
