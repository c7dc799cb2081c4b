import * as fs from "node:fs";
import * as path from "node:path";
import { packedProject, testRunners, toolFile } from "../packed/project.ts";
import { output } from "../runner/processes.ts";
import type { Suite } from "../runner/suite.ts";

/** One file of each kind of module, the same in both. */
const consumers = ["import.mts", "require.cts"];
const consumerText = `import { startBroker, type Broker } from "@naru/broker";
import { Kafka, serdes, topic } from "@naru/client";
import { fromProperties } from "@naru/client/config";

const orders = topic("orders", { key: serdes.string, value: serdes.json<{ total: number }>() });

export async function send(properties: string): Promise<number> {
  await using kafka = new Kafka(fromProperties(properties));
  const { offset } = await kafka.producer().send({ topic: orders, key: "1", value: { total: 12 } });
  return offset;
}

export async function start(): Promise<string> {
  const broker: Broker = await startBroker({ memory: true });
  return broker.bootstrapServers;
}
`;

/** Only Naru's own ES modules import these, so they need no CommonJS form. */
const internalEntries = ["./tools", "./parts", "./node"];

/** The packed packages, as a user installs them. */
export const packedPackages: Suite = {
  name: "packed-packages",
  about: "publint, are-the-types-wrong and TypeScript 5.9 on the packed packages",
  targets: ["naru"],
  buildsPackages: true,
  needs: [testRunners],
  limitMs: 900_000,
  checkLimitMs: 600_000,
  async run({ check }) {
    const { folder, packages } = await packedProject();
    for (const { name, tarball } of packages) {
      await check(`publint finds nothing in ${name}`, async () => {
        await output(process.execPath, [
          toolFile("publint/src/cli.js"),
          "run",
          tarball,
          "--strict",
        ]);
      });
      await check(`are-the-types-wrong finds nothing in ${name}`, async () => {
        const program = toolFile("@arethetypeswrong/cli/dist/index.js");
        const internal = ["--exclude-entrypoints", ...internalEntries];
        await output(process.execPath, [program, tarball, "--no-color", ...internal]);
      });
    }
    await check("the types of both forms compile, without skipLibCheck", async () => {
      for (const name of consumers) fs.writeFileSync(path.join(folder, name), consumerText);
      const options =
        "--noEmit --strict --module node16 --target es2022 --lib es2024,esnext.disposable";
      const words = [toolFile("typescript/bin/tsc"), ...options.split(" "), "--types", "node"];
      await output(process.execPath, [...words, ...consumers], { cwd: folder });
    });
  },
};
