import assert from "node:assert/strict";
import * as fs from "node:fs";
import { findPackageJSON } from "node:module";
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
import { jestCommonJs, withLongWaits } from "../../packaging/test-runner.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const source = path.join(import.meta.dirname, "../../../../packages/nestjs/test/apps");
const programs = path.join(import.meta.dirname, "../../../programs/nestjs");
const guide = path.join(import.meta.dirname, "../../../../docs/guides/nestjs.md");
const settings = { "group.initial.rebalance.delay.ms": "0", "offsets.topic.num.partitions": "1" };
const LIMIT_MS = 60_000;
const EMAILS = 200;

interface Project {
  readonly version: string;
  readonly type: "commonjs" | "module";
  /** Whether only `--all` runs the application with this version. */
  readonly isLong?: boolean;
}

const projects: readonly Project[] = [
  { version: ownNestVersion, type: "module" },
  { version: "11.2.14", type: "commonjs" },
  { version: "10.4.22", type: "commonjs", isLong: true },
];

/** Tests `naru/nestjs` in compiled applications that install the packed package, as users do. */
export const nestjs: Suite = {
  name: "nestjs",
  about: "an application of NestJS 10, 11 (CommonJS, Jest) and 12 (ECMAScript modules)",
  targets: bothTargets,
  buildsPackages: true,
  needs: [testRunners],
  limitMs: 900_000,
  checkLimitMs: 600_000,
  async run({ target, check, isLong }) {
    const packed = await packedProject();

    if (isLong) await check("naru installs beside unsupported peers", installsBesideOldPeers);
    await check("the guide's readiness check reports a stuck record and an outage", () =>
      runReadiness(packed.directory),
    );

    for (const project of projects) {
      const { version, type } = project;
      const projectDirectory = await projectFor(version);

      await check(`NestJS ${version}: shutdown order and global guards`, async () => {
        await using broker = await target.start({ settings });
        fs.cpSync(programs, projectDirectory, { recursive: true });
        const options = { cwd: projectDirectory, limitMs: LIMIT_MS };
        await output(process.execPath, ["internals.cjs", broker.bootstrap], options);
      });
      if (project.isLong === true && !isLong) continue;

      if (type === "commonjs") {
        await check(`NestJS ${version}: the guide's test passes`, () =>
          runGuideTest(projectDirectory),
        );
      }
      const directory = path.join(projectDirectory, "application");
      const title = `NestJS ${version}: the application`;
      copyApplication(directory);
      await check(`${title} compiles`, () => compile(directory, type));
      await check(`${title} exits on SIGTERM, and commits the processed records`, async () => {
        await using broker = await target.start({ settings });
        await checkCommitOnSigterm(directory, broker.bootstrap);
      });
      if (type === "module") continue;
      await check(`${title} runs in Jest`, async () => {
        await output(process.execPath, jestCommonJs.args("email.test.js"), { cwd: directory });
      });
    }
  },
};

async function projectFor(version: string): Promise<string> {
  const { directory, tarballOf } = await packedProject();
  if (version === ownNestVersion) return directory;

  const nest = [...nestPackages(version), `@nestjs/testing@${version}`];
  return install(`nestjs-${version}`, [tarballOf("naru"), ...nest]);
}

async function installsBesideOldPeers(): Promise<void> {
  const { tarballOf } = await packedProject();
  const peers = ["@nestjs/common@8.4.7", "@nestjs/core@8.4.7", "@opentelemetry/api@1.0.4"];
  const cwd = await install("old-peers", [tarballOf("naru"), ...peers]);
  fs.cpSync(programs, cwd, { recursive: true });

  await output(process.execPath, ["old-peers.cjs"], { cwd, limitMs: LIMIT_MS });
}

/** Runs the guide's Jest test against the classes of the guide's first example. */
async function runGuideTest(projectDirectory: string): Promise<void> {
  const page = fs.readFileSync(guide, "utf8");
  const cwd = path.join(projectDirectory, "guide");
  fs.mkdirSync(cwd);
  fs.writeFileSync(path.join(cwd, "email.consumer.ts"), /^```ts\n(.*?)^@Module/ms.exec(page)![1]!);
  fs.writeFileSync(
    path.join(cwd, "guide.test.js"),
    withLongWaits(/^## Testing.*?^```js\n(.*?)^```/ms.exec(page)![1]!),
  );

  await compile(cwd, "commonjs", "email.consumer.ts");
  await output(process.execPath, jestCommonJs.args("guide.test.js"), { cwd });
}

async function runReadiness(projectDirectory: string): Promise<void> {
  // Terminus has no dependencies, so the workspace's copy is complete. To install it, npm would
  // download the metadata of more than 40 optional peers, one at a time.
  const cwd = path.join(projectDirectory, "readiness");
  const terminus = path.dirname(findPackageJSON("@nestjs/terminus", import.meta.url)!);
  fs.cpSync(terminus, path.join(cwd, "node_modules/@nestjs/terminus"), { recursive: true });

  const code = /^## Health checks.*?^```ts\n(.*?)^```/ms.exec(fs.readFileSync(guide, "utf8"))![1]!;
  fs.writeFileSync(path.join(cwd, "health.ts"), code);
  fs.cpSync(programs, cwd, { recursive: true });

  await compile(cwd, "module", "health.ts");
  await output(process.execPath, ["readiness.mjs"], { cwd, limitMs: LIMIT_MS });
}

function copyApplication(directory: string): void {
  fs.mkdirSync(directory, { recursive: true });
  for (const name of ["email-app.ts", "main.ts", "email.test.js"]) {
    const text = fs.readFileSync(path.join(source, name), "utf8");
    fs.writeFileSync(path.join(directory, name), text.replaceAll('"@naru/', '"naru/'));
  }
}

async function compile(directory: string, type: string, file = "main.ts"): Promise<void> {
  fs.writeFileSync(path.join(directory, "package.json"), JSON.stringify({ type }));
  const options =
    "--strict --module node16 --target es2022 --lib es2024,esnext.disposable --types node";
  const decorators = ["--experimentalDecorators", "--emitDecoratorMetadata", "--skipLibCheck"];
  const args = [toolFile("typescript/bin/tsc"), ...options.split(" "), ...decorators, file];
  await output(process.execPath, args, { cwd: directory });
}

/**
 * Sends SIGTERM during processing and checks the committed offset. With one partition, that offset
 * equals the number of processed records.
 */
async function checkCommitOnSigterm(directory: string, bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers });
  const admin = kafka.admin();
  for (const name of ["email.send", "email.sent"])
    await admin.createTopic({ name, numPartitions: 1 });
  const producer = kafka.producer();
  const application = new RunningProcess(process.execPath, ["main.js", bootstrapServers], {
    cwd: directory,
    limitMs: LIMIT_MS,
  });
  const attemptCount = (): number => application.stdout.match(/^attempt/gm)?.length ?? 0;
  for (let number = 0; number < EMAILS; number += 1) {
    await producer.send({ topic: "email.send", value: JSON.stringify({ to: String(number) }) });
    if (number === EMAILS / 2) {
      await until("the first email", LIMIT_MS, () => attemptCount() > 0 || undefined).catch(() =>
        assert.fail(`No email was processed.\n${application.output}`),
      );
      application.signal("SIGTERM");
    }
  }
  const { signal } = await application.exited;
  assert.equal(signal, "SIGTERM", application.stderr);
  const [committed] = await admin.listConsumerGroupOffsets("email-send-group");
  assert.equal(committed?.offset, attemptCount());
  assert.match(application.stdout, /other providers end\n$/);
}
