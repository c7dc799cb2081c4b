import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { outputWithoutWarnings } from "@naru/harness/warnings";
import naru from "../../../package.json" with { type: "json" };
import conformance from "../../package.json" with { type: "json" };
import type { Suite } from "../runner/suite.ts";
import { install, nestPackages, packedProject, testRunners } from "./project.ts";

const LIMIT_MS = 300_000;
/** NestJS 12 is an ES module, which CommonJS declarations can import only since TypeScript 5.8. */
const NEST_VERSION = "11.2.14";
const MISSPELLED_RECORD = `import { Kafka } from "naru/client";
new Kafka().producer().send({ topic: "orders", value: "book", partiton: 1 });`;
const compilers = { oldest: "5.4.5", newest: naru.devDependencies.typescript };
const libraries = (
  ["zod", "valibot", "arktype", "typebox", "@sinclair/typebox", "@bufbuild/protobuf"] as const
).map((name) => `${name}@${conformance.dependencies[name]}`);
const entryPoints = Object.entries(naru.exports)
  .filter(([, target]) => Object.hasOwn(Object(target), "require"))
  .map(([subpath]) => `naru${subpath.slice(1)}`);

/** Compiles user programs against the type declarations of the packed package. */
export const types: Suite = {
  name: "types",
  about: "the declarations of the naru package on the oldest and newest supported TypeScript",
  targets: ["naru"],
  buildsPackages: true,
  needs: [testRunners],
  limitMs: 1_200_000,
  checkLimitMs: LIMIT_MS,
  async run({ check, isLong }) {
    const project = await createProject();
    const run = (...args: string[]): Promise<string> =>
      outputWithoutWarnings(process.execPath, args, { cwd: project, limitMs: LIMIT_MS });
    const programs = fs.globSync("{programs,example}/*.ts", { cwd: project });
    for (const [name, version] of Object.entries(compilers)) {
      const compile = async (files: readonly string[], options: object): Promise<void> => {
        const config = { files, compilerOptions: { ...compilerOptions, ...options } };
        fs.writeFileSync(path.join(project, "tsconfig.json"), JSON.stringify(config));
        await run(`node_modules/${name}/bin/tsc`);
      };
      // The declarations of some schema libraries require a newer compiler.
      await check(`TypeScript ${version}: valid payloads compile, and invalid ones do not`, () =>
        compile(programs, { skipLibCheck: true }),
      );
      if (name === "oldest" || isLong)
        await check(
          `TypeScript ${version}: inferred types are nameable, without skipLibCheck`,
          () => compile(["inferred.mts", "inferred.cts"], {}),
        );
      if (name === "newest")
        await check(`TypeScript ${version}: the error for a record names its wrong field`, () => {
          fs.writeFileSync(path.join(project, "misspelled.mts"), MISSPELLED_RECORD);
          return assert.rejects(
            compile(["misspelled.mts"], { skipLibCheck: true }),
            /'partiton' does not exist/,
          );
        });
    }
    await check("dates and stripUnknown work with zod 3 and 4, valibot and arktype", async () => {
      await run("programs/round-trips.mjs");
    });
    await check("examples/typed-orders runs", async () => {
      const lines = ["Total of c-1: 900 cents", "Total of c-1: 1200 cents", "Not billed: piano"];
      assert.deepEqual((await run("example/main.ts")).trim().split("\n"), lines);
    });
  },
};

const compilerOptions = {
  strict: true,
  declaration: true,
  emitDeclarationOnly: true,
  allowImportingTsExtensions: true,
  experimentalDecorators: true,
  module: "nodenext",
  target: "es2022",
  lib: ["es2022", "esnext.disposable"],
  types: ["node"],
  rootDir: ".",
  outDir: "out",
};

async function createProject(): Promise<string> {
  const project = await install("types", [
    (await packedProject()).tarballOf("naru"),
    ...Object.entries(compilers).map(([name, version]) => `${name}@npm:typescript@${version}`),
    // The oldest compiler cannot read the declarations of Node.js 26.
    "@types/node@20.19.0",
    ...libraries,
    ...nestPackages(NEST_VERSION),
  ]);
  const sources = { programs: "conformance/programs/types", example: "examples/typed-orders/src" };
  for (const [name, source] of Object.entries(sources)) {
    fs.cpSync(path.join(repository, source), path.join(project, name), { recursive: true });
    fs.writeFileSync(path.join(project, name, "package.json"), `{ "type": "module" }\n`);
  }
  for (const name of ["inferred.mts", "inferred.cts"])
    fs.writeFileSync(path.join(project, name), inferredTypesProgram());
  return project;
}

/**
 * Returns the source of a module that exports every type that an entry point exposes through at
 * most six property accesses or calls.
 */
function inferredTypesProgram(): string {
  const exports = entryPoints.flatMap((specifier, entry) => [
    `import * as entry${entry}_0 from "${specifier}";`,
    ...[1, 2, 3, 4, 5, 6].map(
      (depth) => `export const entry${entry}_${depth} = inside(entry${entry}_${depth - 1});`,
    ),
  ]);
  return `
    type Known<T> = unknown extends T ? never : T extends object ? T : never;
    type Members<T> = { [Key in keyof T]-?: Known<T[Key]> }[keyof T];
    type Items<T extends readonly unknown[]> = { [Key in keyof T]-?: Known<T[Key]> }[number];
    type Inside<T> =
      T extends (...args: infer A) => infer R ? Items<A> | Known<Awaited<R>>
      : T extends new (...args: infer A) => infer R ? Items<A> | Known<R>
      : T extends ArrayBufferView | ArrayBufferLike | AbortSignal | URL | Date | RegExp ? never
      : T extends Iterable<infer Item> | PromiseLike<infer Item> ? Known<Item>
      : Members<T>;
    declare function inside<T>(value: T): Inside<T> extends infer Each ? Each : never;
    ${exports.join("\n")}`;
}
