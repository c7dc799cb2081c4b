// Goal: every way to start a node keeps secured data closed, and accepts the empty authorizer.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { cliOutput, spawnCli } from "@naru/harness/cli-process";
import { killAllProcesses } from "@naru/harness/processes";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";

const cwd = newDirectory("forgotten-authorizer");

after(() => {
  killAllProcesses();
  removeAllDirectories();
});

/** Returns the output of a command, which is stopped as soon as it listens. */
async function outputOf(line: string, env: Record<string, string> = {}): Promise<string> {
  const child = spawnCli([...line.split(" "), "--port=0"], { cwd, env });
  await until(
    "a banner or an error",
    30_000,
    () => /listens on|authorizer\.class/.exec(child.output)?.[0],
  );
  child.signal("SIGTERM");
  await child.exited;
  return child.output;
}

test("a restored backup of secured data opens only with an empty authorizer", async () => {
  await using _broker = await startBroker({ dataDir: `${cwd}/secured`, security: {} });
  await cliOutput(["backup", "naru.tar", "--data-dir=secured"], { cwd });
  await cliOutput(["restore", "naru.tar", "--data-dir=restored"], { cwd });
  for (const command of ["start", "dev"])
    assert.match(await outputOf(`${command} --data-dir=restored`), /last used with an authorizer/);

  assert.match(
    await outputOf("start --data-dir=restored --config-from-env", {
      KAFKA_AUTHORIZER_CLASS_NAME: "",
    }),
    /last used with an authorizer/,
  );

  fs.writeFileSync(`${cwd}/open.properties`, "authorizer.class.name=\n");
  const flags = ["--set=authorizer.class.name=", "--config=open.properties"];
  for (const [index, flag] of flags.entries()) {
    fs.cpSync(`${cwd}/restored`, `${cwd}/copy-${index}`, { recursive: true });
    const line = `start --data-dir=copy-${index} ${flag}`;
    assert.match(await outputOf(line), /listens on/);
  }
});
