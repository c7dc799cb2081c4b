import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { build } from "esbuild";
import { repository } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { RunningProcess } from "@naru/harness/processes";
import { assertNoWarnings, UNCODED_WARNINGS } from "@naru/harness/warnings";
import { startTestBroker } from "@naru/testing";

/** Imitates a function host, with one invocation for each line of input. */
const HOST = `require("node:readline").createInterface(process.stdin).on("line", async (id) => {
  await require("./handler.cjs").handler({ id });
  console.log(id);
});`;

/** Runs the handler of the installation page, and restarts the broker while it is frozen. */
export async function runServerlessProducer(project: string, directory: string): Promise<void> {
  const page = fs.readFileSync(path.join(repository, "docs/start/installation.md"), "utf8");
  const contents = /## Serverless producers[^]*?```ts\n([^]*?)```/.exec(page)![1]!;
  await build({
    stdin: { contents, loader: "ts", resolveDir: project },
    outfile: path.join(directory, "handler.cjs"),
    bundle: true,
    platform: "node",
  });

  const port = await freePort();
  const env = { KAFKA_BROKERS: `localhost:${port}` };
  const host = new RunningProcess(process.execPath, ["-e", HOST], { cwd: directory, env });
  const ids = ["cold", "thawed"];
  for (const [index, id] of ids.entries()) {
    await using broker = await startTestBroker({
      port,
      dataDir: path.join(directory, "data"),
      timeoutMs: 60_000,
    });
    host.write(`${id}\n`);
    host.signal("SIGCONT");
    await host.line(index);
    host.signal("SIGSTOP");

    const keys = (await broker.records("orders")).map(({ key }) => key);
    assert.deepEqual(keys, ids.slice(0, index + 1));
  }

  // The broker has closed the producer's connections, so the process can exit.
  host.signal("SIGCONT");
  assert.equal((await host.finish()).code, 0, host.output);
  assertNoWarnings(host.output, UNCODED_WARNINGS);
}
