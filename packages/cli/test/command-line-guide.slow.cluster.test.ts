// Goal: the guide's recipe for a copy, and the jq filters in the hints of `produce`, work as they
// are printed. Method: bash runs them with the real jq, against a broker on a free port.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { command } from "@naru/harness/prerequisites";
import { killAllProcesses, output } from "@naru/harness/processes";
import { silentLogger } from "@naru/runtime";
import { conversionHint } from "../src/produce/input-hints.ts";
import { parseJsonLine } from "../src/produce/json-line.ts";

const skip = await command("jq").missing();
const root = path.join(import.meta.dirname, "../../..");

after(killAllProcesses);

test(
  "the guide's recipe copies a topic's partitions, configuration and records",
  { skip },
  async () => {
    await using broker = await startBroker({ port: 0, logger: silentLogger });
    await using directory = await fs.promises.mkdtempDisposable(path.join(os.tmpdir(), "naru-"));
    const main = path.join(root, "packages/cli/src/main.ts");
    fs.writeFileSync(
      path.join(directory.path, "naru"),
      `#!/bin/sh\nexec '${process.execPath}' --conditions=@naru/source '${main}' "$@" --bootstrap-server ${broker.bootstrapServers}\n`,
      { mode: 0o755 },
    );
    const env = { PATH: `${directory.path}:${process.env["PATH"]}` };
    const bash = (script: string): Promise<string> => output("bash", ["-ec", script], { env });

    await bash(`
    naru topic create orders --partitions 3 \\
      --config retention.ms=-1 --config cleanup.policy=compact,delete
    echo '{"key":"k","value":"old","timestamp":5}' |
      naru produce orders --input-format json --partition 1
    naru topic alter orders --config message.timestamp.type=LogAppendTime \\
      --config message.timestamp.before.max.ms=1000`);
    const page = fs.readFileSync(path.join(root, "docs/guides/command-line.md"), "utf8");
    const [, recipe] = /### Copying a topic[^]*?```bash\n([^]*?)```/.exec(page)!;

    assert.equal(await bash(`exec 2>&1\n${recipe}`), "Created topic orders-copy.\n");

    const [source, copy] = JSON.parse(await bash("naru topic describe orders orders-copy --json"));
    assert.deepEqual(copy.partitions, source.partitions);
    assert.deepEqual(copy.configs, { "retention.ms": "-1", "cleanup.policy": "compact,delete" });
    const record = await bash("naru consume orders-copy --from-beginning --exit-at-end --json");
    assert.equal(JSON.parse(record).timestamp, 5);
  },
);

const SOURCE = '"topic":"t","partition":2,"offset":0';
const RPK_TOMBSTONE = `{${SOURCE},"key":"k","timestamp":5}`;
const KCAT = `${SOURCE},"tstype":"create","ts":5,"broker":1,"key":"k"`;

for (const [name, input, filterIndex, expected] of [
  ["an array", '[{"key":"k","value":"v"}]', 0, '{"key":"k","value":"v"}'],
  ["pretty-printed JSON", '{\n  "value": "v"\n}', 0, '{"value":"v"}'],
  ["an event", '{"id":7}', 0, String.raw`{"key":"7","value":"{\"id\":7}"}`],
  [
    "rpk's default output",
    JSON.stringify(JSON.parse(RPK_TOMBSTONE), null, 2),
    1,
    '{"partition":2,"timestamp":5,"key":"k","value":null}',
  ],
  [
    "rpk's compact output",
    RPK_TOMBSTONE,
    0,
    '{"partition":2,"timestamp":5,"key":"k","value":null}',
  ],
  [
    "a tombstone from kcat",
    `{${KCAT},"payload":null}`,
    0,
    '{"partition":2,"timestamp":5,"key":"k","value":null}',
  ],
  [
    "headers from kcat",
    `{${KCAT},"headers":["a","1","b",null],"payload":"v"}`,
    0,
    '{"partition":2,"timestamp":5,"key":"k","value":"v",' +
      '"headers":[{"key":"a","value":"1"},{"key":"b","value":null}]}',
  ],
] as const) {
  test(`the filter in the hint converts ${name}`, { skip }, async () => {
    const hint = conversionHint(Buffer.from(input.split("\n")[0]!))!;
    const filter = hint.match(/jq -c .*/g)![filterIndex]!;

    const converted = await output("bash", ["-c", filter], { input });

    assert.deepEqual(parseJsonLine(Buffer.from(converted)), parseJsonLine(Buffer.from(expected)));
  });
}
