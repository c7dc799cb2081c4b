import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { output, RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import {
  install,
  nestPackages,
  ownNestVersion,
  packedProject,
  testRunners,
  toolFile,
} from "../../packaging/project.ts";
import { jestCommonJs } from "../../packaging/test-runner.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const source = path.join(import.meta.dirname, "../../../../packages/nestjs/test/apps");
const LIMIT_MS = 60_000;
const EMAILS = 200;

interface Project {
  readonly version: string;
  readonly type: "commonjs" | "module";
  readonly make: () => Promise<string>;
}

const projects: readonly Project[] = [
  { version: ownNestVersion, type: "module", make: async () => (await packedProject()).folder },
  {
    version: "11.2.14",
    type: "commonjs",
    make: async () => {
      const { files } = await packedProject();
      return install("nestjs-11", [...files, ...nestPackages("11.2.14")]);
    },
  },
];

/** Tests `@naru/nestjs` in compiled applications that install the packed packages, as users do. */
export const nestjs: Suite = {
  name: "nestjs",
  about: "an application of NestJS 11 (CommonJS, Jest) and 12 (ECMAScript modules)",
  targets: bothTargets,
  buildsPackages: true,
  needs: [testRunners],
  limitMs: 900_000,
  checkLimitMs: 600_000,
  async run({ target, check }) {
    for (const { version, type, make } of projects) {
      const installed = await make();
      for (const prefix of ["naru/", "@naru/"]) {
        const folder = path.join(
          installed,
          prefix === "naru/" ? "application" : "scoped-application",
        );
        const title = `NestJS ${version} with ${prefix}nestjs`;
        copyApplication(folder, prefix);
        await check(`${title} compiles`, () => compile(folder, type));
        await check(`${title} exits on SIGTERM, and commits the processed records`, async () => {
          await using broker = await target.start();
          await endsCommitted(folder, broker.bootstrap);
        });
        if (type === "module") continue;
        await check(`${title} runs in Jest`, async () => {
          await output(process.execPath, jestCommonJs.words("email.test.js"), { cwd: folder });
        });
      }
    }
  },
};

function copyApplication(folder: string, prefix: string): void {
  fs.mkdirSync(folder, { recursive: true });
  for (const name of ["email-app.ts", "main.ts", "email.test.js"]) {
    const text = fs.readFileSync(path.join(source, name), "utf8");
    fs.writeFileSync(path.join(folder, name), text.replaceAll('"@naru/', `"${prefix}`));
  }
}

async function compile(folder: string, type: string): Promise<void> {
  fs.writeFileSync(path.join(folder, "package.json"), JSON.stringify({ type }));
  const options =
    "--strict --module node16 --target es2022 --lib es2024,esnext.disposable --types node";
  const decorators = ["--experimentalDecorators", "--emitDecoratorMetadata", "--skipLibCheck"];
  const words = [toolFile("typescript/bin/tsc"), ...options.split(" "), ...decorators, "main.ts"];
  await output(process.execPath, words, { cwd: folder });
}

/**
 * Sends SIGTERM during processing and checks the committed offset. With one partition, that offset
 * equals the number of processed records.
 */
async function endsCommitted(folder: string, bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const admin = kafka.admin();
  for (const name of ["email.send", "email.sent"])
    await admin.createTopic({ name, numPartitions: 1 });
  const producer = kafka.producer();
  const application = new RunningProcess(process.execPath, ["main.js", bootstrapServers], {
    cwd: folder,
    limitMs: LIMIT_MS,
  });
  const begun = (): number => application.stdout.match(/^attempt/gm)?.length ?? 0;
  for (let number = 0; number < EMAILS; number += 1) {
    await producer.send({ topic: "email.send", value: JSON.stringify({ to: String(number) }) });
    if (number === EMAILS / 2) {
      await until("the first email", LIMIT_MS, () => begun() > 0 || undefined);
      application.signal("SIGTERM");
    }
  }
  const { signal } = await application.exited;
  assert.equal(signal, "SIGTERM", application.stderr);
  const [committed] = await admin.listConsumerGroupOffsets("email-send-group");
  assert.equal(committed?.offset, begun());
  assert.match(application.stdout, /other providers end\n$/);
}
