import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import naru from "../../../package.json" with { type: "json" };
import { packedProject, testRunners, toolFile } from "./project.ts";
import { output } from "@naru/harness/processes";
import type { Suite } from "../runner/suite.ts";

const consumerText = `import { startBroker, type Broker } from "naru/broker";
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

/**
 * Excludes `naru/nestjs`, which needs other compiler options and is covered by the `nestjs` suite.
 */
const everySubpath = Object.keys(naru.exports)
  .filter((subpath) => !/nestjs|types|package\.json/.test(subpath))
  .map((subpath, index) => `export * as entry${index} from "naru${subpath.slice(1)}";\n`);

/** Programs that are each compiled as an ES module and as CommonJS. */
const consumerTexts = {
  scoped: consumerText,
  naru: consumerText.replaceAll("@naru/", "naru/") + everySubpath.join(""),
};

/** Lints the packed packages, and compiles programs against their type declarations. */
export const packedPackages: Suite = {
  name: "packed-packages",
  about: "publint, are-the-types-wrong and TypeScript 5.9 on the packed packages",
  targets: ["naru"],
  buildsPackages: true,
  needs: [testRunners],
  limitMs: 900_000,
  checkLimitMs: 600_000,
  async run({ check }) {
    const { directory, tarballOf } = await packedProject();
    for (const name of ["naru", "@naru/client"]) {
      const tarball = tarballOf(name);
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
        // Only a checkout resolves these entry points.
        const internal = ["--exclude-entrypoints", "./tools", "./parts", "./config/tools"];
        await output(process.execPath, [program, tarball, "--no-color", ...internal], {
          limitMs: 300_000,
        });
      });
    }
    await check("no library has a `using` declaration, which older bundlers cannot parse", () => {
      const cwd = path.join(directory, "node_modules");
      const files = fs.globSync("{naru,@naru/*}/dist/**/{*.cjs,*.mjs,bundle.js}", { cwd });
      const hasUsing = (file: string): boolean =>
        /^\s*(await )?using \w+ =/m.test(fs.readFileSync(path.join(cwd, file), "utf8"));

      assert.ok(files.length > 0);
      assert.deepEqual(files.filter(hasUsing), []);
    });
    await check("the internal entry points cannot be imported", async () => {
      for (const name of ["naru/client/parts", "naru/client-parts", "@naru/client/tools"]) {
        await assert.rejects(
          output(process.execPath, ["--eval", `require("${name}")`], { cwd: directory }),
          /ERR_PACKAGE_PATH_NOT_EXPORTED/,
        );
      }
    });
    await check("the ESM and CommonJS types compile without skipLibCheck", async () => {
      const consumers = Object.entries(consumerTexts).flatMap(([stem, text]) =>
        [".mts", ".cts"].map((extension) => {
          fs.writeFileSync(path.join(directory, stem + extension), text);
          return stem + extension;
        }),
      );
      const options =
        "--noEmit --strict --module node16 --target es2022 --lib es2024,esnext.disposable";
      const args = [toolFile("typescript/bin/tsc"), ...options.split(" "), "--types", "node"];
      await output(process.execPath, [...args, ...consumers], { cwd: directory });
    });
  },
};
