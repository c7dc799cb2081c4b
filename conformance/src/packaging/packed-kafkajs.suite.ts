import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { build } from "esbuild";
import example from "../../../examples/nestjs-kafkajs/package.json" with { type: "json" };
import { startMockMsk } from "../clients/kafkajs-drop-in/mock-msk.ts";
import { writeTypePrograms } from "../clients/kafkajs-drop-in/type-programs.ts";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import { repository } from "@naru/harness/brokers/naru";
import { npmProject, npmInstallFlags } from "./npm-project.ts";
import { packedTarball, testRunners, toolFile } from "./project.ts";
import { output } from "@naru/harness/processes";
import { outputWithoutWarnings } from "@naru/harness/warnings";
import { bothTargets, type Suite, type SuiteContext } from "../runner/suite.ts";

const LIMIT_MS = 180_000;
const source = path.join(repository, "conformance/programs/kafkajs-dependents");
const exampleDirectory = path.join(repository, "examples/nestjs-kafkajs");
/** A CommonJS project with NestJS 11, TypeScript 4.9 and libraries that depend on KafkaJS. */
const commonJsProject = path.join(cacheDirectory, "kafkajs-company");
/** An ES module project with the example's dependencies, including NestJS 12. */
const esmProject = path.join(cacheDirectory, "kafkajs-nestjs");
const tsc7 = [
  path.join(repository, "node_modules/typescript/bin/tsc"),
  "--typeRoots",
  path.join(repository, "node_modules/@types"),
];
const settings = {
  "group.initial.rebalance.delay.ms": "0",
  "offsets.topic.num.partitions": "1",
  "num.partitions": "3",
};

/** Installs `@naru/kafkajs` under the name `kafkajs` in projects that used KafkaJS. */
export const packedKafkajs: Suite = {
  name: "packed-kafkajs",
  about: "@naru/kafkajs installed as kafkajs: types, tracers and other libraries, NestJS 11 and 12",
  targets: bothTargets,
  needs: [
    testRunners,
    npmProject(commonJsProject, fs.readFileSync(path.join(source, "package.json"), "utf8")),
    npmProject(
      esmProject,
      JSON.stringify({
        type: example.type,
        dependencies: { ...example.dependencies, kafkajs: "2.2.4" },
      }),
    ),
  ],
  buildsPackages: true,
  limitMs: 1_200_000,
  checkLimitMs: 2 * LIMIT_MS,
  async run(context) {
    // The projects are cached, and npm may keep a package that it installed from the same path.
    const tarball = path.join(context.directory, "naru-kafkajs.tgz");
    fs.copyFileSync(await packedTarball("@naru/kafkajs"), tarball);
    for (const cwd of [commonJsProject, esmProject]) {
      await output(
        "npm",
        ["install", ...npmInstallFlags, "--no-save", "--prefer-offline", `kafkajs@file:${tarball}`],
        { cwd, limitMs: LIMIT_MS },
      );
      for (const file of ["company.cjs", "nestjs-trial.cjs"])
        fs.copyFileSync(path.join(source, file), path.join(cwd, file));
    }
    await context.check(
      "no library installs its own KafkaJS, and the drop-in has no dependencies",
      () => {
        const { packages } = JSON.parse(
          fs.readFileSync(path.join(commonJsProject, "node_modules/.package-lock.json"), "utf8"),
        );
        const found = Object.keys(packages).filter((name) => name.endsWith("node_modules/kafkajs"));
        assert.deepEqual(
          found.map((name) => [packages[name].name, packages[name].dependencies]),
          [["@naru/kafkajs", undefined]],
        );
      },
    );
    await checkTypes(context);
    await checkDependentLibraries(context);
    await checkNest(context);
  },
};

async function checkTypes({ check, note }: SuiteContext): Promise<void> {
  const { files, nameCount } = writeTypePrograms(commonJsProject);
  note(`KafkaJS declares ${nameCount} names`);
  const common = [
    ..."--strict --noEmit --target es2022 --lib es2022 --types node".split(" "),
    ...files,
  ];
  await check(
    "the types match KafkaJS's on TypeScript 4.9 with moduleResolution node",
    async () => {
      await node(commonJsProject, [
        "node_modules/typescript/bin/tsc",
        "--moduleResolution",
        "node",
        "--esModuleInterop",
        "--skipDefaultLibCheck",
        ...common,
      ]);
    },
  );
  await check("the types match KafkaJS's on TypeScript 7 with nodenext", async () => {
    await node(commonJsProject, [...tsc7, "--ignoreConfig", "--module", "nodenext", ...common]);
  });
}

async function checkDependentLibraries({ check, target }: SuiteContext): Promise<void> {
  await using broker = await target.start({ settings });
  const run = async (name: string, bootstrap = broker.bootstrap): Promise<void> => {
    assert.match(
      await output(process.execPath, ["company.cjs", name, bootstrap], {
        cwd: commonJsProject,
        limitMs: LIMIT_MS,
      }),
      /^done$/m,
    );
  };
  await check("the drop-in loads, and its codecs need no other package", () => run("alone"));
  await check("a program may bundle it into an ES module, as for AWS Lambda", async () => {
    await build({
      stdin: {
        contents: `import { Kafka } from "kafkajs"; new Kafka({ brokers: [] }).producer();`,
        resolveDir: commonJsProject,
      },
      banner: {
        js: `const require = process.getBuiltinModule("module").createRequire(import.meta.url);`,
      },
      bundle: true,
      platform: "node",
      format: "esm",
      outfile: path.join(commonJsProject, "bundled.mjs"),
    });
    await node(commonJsProject, ["bundled.mjs"]);
  });
  for (const name of [
    "opentelemetry",
    "dd-trace",
    "kafkajs-snappy",
    "confluent-schema-registry",
    "prometheus-exporter",
  ]) {
    await check(`${name} works unchanged`, () => run(name));
  }
  const msk = await startMockMsk();
  await check("the IAM mechanism of Amazon MSK works unchanged", () =>
    run("msk-iam", `${msk.host}:${msk.port}`),
  );
  await msk.close();
}

async function checkNest({ check, target }: SuiteContext): Promise<void> {
  const jest = [
    toolFile("jest/bin/jest.js"),
    "--config",
    JSON.stringify({ transform: {}, testRegex: "nestjs-trial", testTimeout: LIMIT_MS }),
  ];
  for (const [title, project, args] of [
    ["11 in Jest", commonJsProject, jest],
    ["12", esmProject, ["nestjs-trial.cjs"]],
  ] as const) {
    await check(
      `NestJS ${title}: three clients and three servers survive failures and a rebalance`,
      async () => {
        for (const file of ["src", "tsconfig.json"])
          fs.cpSync(path.join(exampleDirectory, file), path.join(project, file), {
            recursive: true,
          });
        await node(project, [...tsc7, "-p", "."]);
        await using broker = await target.start({ settings });
        await node(project, args, { BROKER: broker.bootstrap });
      },
    );
  }
  await check("examples/nestjs-kafkajs prints the output in its header comment", async () => {
    await using broker = await target.start({ settings });
    const expectedLines = fs
      .readFileSync(path.join(exampleDirectory, "src/main.ts"), "utf8")
      .match(/(?<=^\/\/ {3}).*/gm);
    assert.deepEqual(
      (
        await outputWithoutWarnings(process.execPath, ["dist/main.js", broker.bootstrap], {
          cwd: esmProject,
          limitMs: LIMIT_MS,
        })
      )
        .trimEnd()
        .split("\n"),
      expectedLines,
    );
  });
}

function node(
  cwd: string,
  args: readonly string[],
  env: Record<string, string> = {},
): Promise<string> {
  return output(process.execPath, args, { cwd, env, limitMs: LIMIT_MS });
}
