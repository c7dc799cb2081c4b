import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { fromProperties, fromSpring } from "@naru/client/config";
import { silentLogger as logger } from "@naru/runtime";
import { newDirectory } from "@naru/harness/temp-directories";
import type { Suite } from "../../runner/suite.ts";
import { applications, type Application } from "./application-files.ts";
import { runSpringBoot, springBoot } from "./spring-boot.ts";

const clientScopes = ["producer", "consumer", "streams"] as const;

/** Compares `fromSpring` with Spring Boot's binder: both give the same options, or both reject. */
export const springBootSettings: Suite = {
  name: "spring-boot",
  about: "an application.yml is read as Spring Boot reads it",
  targets: ["naru"],
  needs: [springBoot],
  async run({ check }) {
    const root = newDirectory("spring");
    await runSpringBoot(applications, root);
    for (const application of applications) {
      await check(application.name, () => compare(application, path.join(root, application.name)));
    }
  },
};

function compare({ files, env, isInvalid = false }: Application, directory: string): void {
  const main = path.join(directory, Object.keys(files)[0]!);
  const read = (side: (typeof clientScopes)[number]): object => {
    const { spring: _, ...options } = fromSpring(fs.readFileSync(main), {
      path: main,
      env,
      side,
      logger,
    });
    return options;
  };
  const rejectionFile = path.join(directory, "rejected.out");
  const rejection = fs.existsSync(rejectionFile)
    ? fs.readFileSync(rejectionFile, "utf8")
    : undefined;
  assert.equal(rejection !== undefined, isInvalid, `Spring Boot: ${rejection ?? "accepted"}`);
  if (isInvalid) return assert.throws(() => clientScopes.map(read), { code: "INVALID_CONFIG" });
  for (const side of clientScopes) {
    // Spring always sets `isolation.level`, to Kafka's default.
    const text = fs
      .readFileSync(path.join(directory, `${side}.out`), "utf8")
      .replace("isolation.level=read_uncommitted\n", "");
    assert.deepEqual(read(side), fromProperties(text, { side, logger }));
  }
}
