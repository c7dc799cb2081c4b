// Checks the files in docker/ without building the image. The entry point runs with its paths moved
// to a temporary directory, and with substitutes for `naru` and `mountpoint`.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { after, test } from "node:test";
import { repository } from "@naru/harness/brokers/naru";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { parseAllDocuments } from "yaml";

const OWN = "/var/lib/kafka/data";
const BITNAMI = "/bitnami/kafka/data";
const posix = { skip: process.platform === "win32" };

after(removeAllDirectories);

function read(name: string): string {
  return fs.readFileSync(`${repository}/docker/${name}`, "utf8");
}

/** Creates the files, of which directories end with a slash, and runs the entry point. */
function enter(
  files: readonly string[],
  { args = ["start"], mount = "", env = {} } = {},
): { code: number | null; dataDir: string; stderr: string } {
  const root = newDirectory("entrypoint");
  const write = (file: string, text = ""): void => {
    fs.mkdirSync(path.dirname(`${root}${file}x`), { recursive: true });
    if (!file.endsWith("/")) fs.writeFileSync(root + file, text, { mode: 0o755 });
  };
  for (const file of [`${OWN}/`, ...files]) write(file);
  write("/bin/naru", '#!/bin/sh\necho "$KAFKA_LOG_DIRS"');
  write("/bin/mountpoint", `#!/bin/sh\n[ "$2" = "${root}${mount}" ]`);
  write(
    "/entrypoint.sh",
    read("entrypoint.sh").replaceAll(/\/(bitnami|mnt|var\/lib)\//g, `${root}$&`),
  );

  const { status, stdout, stderr } = spawnSync("sh", [`${root}/entrypoint.sh`, ...args], {
    env: { PATH: `${root}/bin:${process.env["PATH"]}`, ...env },
    encoding: "utf8",
  });
  return { code: status, dataDir: stdout.trim().replace(root, ""), stderr };
}

test("a new volume at one of Bitnami's paths is used", posix, () => {
  const used = { code: 0, dataDir: BITNAMI, stderr: "" };
  for (const volume of ["/bitnami/", "/bitnami/kafka/", `${BITNAMI}/`])
    assert.deepEqual(enter([volume, `${OWN}/lost+found/`, `${OWN}/.lock`]), used);
  for (const mount of ["/bitnami", "/bitnami/kafka"])
    assert.deepEqual(enter(["/bitnami/kafka/config/certs/"], { mount }), used);
});

test("without a Bitnami volume, the image's own directory is used", posix, () => {
  for (const files of [
    [],
    ["/bitnami/kafka/config/certs/"],
    ["/bitnami/kafka/certs/"],
    ["/bitnami/certs/"],
  ])
    assert.deepEqual(enter(files), { code: 0, dataDir: OWN, stderr: "" });
});

test("data in the image's own directory is not abandoned for a new Bitnami volume", posix, () => {
  for (const file of ["meta.properties", "orders-0/"]) {
    const { dataDir, stderr } = enter([`${BITNAMI}/`, `${OWN}/${file}`]);
    assert.equal(dataDir, OWN);
    assert.match(stderr, /not in the volume/);
  }
  assert.equal(enter([`${BITNAMI}/meta.properties`, `${OWN}/notes`]).dataDir, BITNAMI);
});

test(
  "an unusable Bitnami volume fails the start, unless another directory is chosen",
  posix,
  () => {
    // Permissions do not restrict root, so a file blocks the directory instead.
    const blocked = ["/bitnami/kafka"];
    const { code, stderr } = enter(blocked);
    assert.equal(code, 1);
    assert.match(stderr, /cannot write to .*chown/);

    assert.equal(enter(blocked, { env: { KAFKA_LOG_DIRS: "/data" } }).dataDir, "/data");
    for (const line of [
      "health",
      "start --data-dir /a",
      "start --memory",
      "start --set log.dirs=/a",
    ])
      assert.equal(enter(blocked, { args: line.split(" ") }).code, 0, line);
  },
);

test("the NetworkPolicy opens each port of the StatefulSet only to pods with a label", () => {
  const documents = parseAllDocuments(read("statefulset.yml")).map((each) => each.toJS());
  const specOf = (kind: string) => documents.find((each) => each.kind === kind).spec;
  const nodes = specOf("StatefulSet").template.metadata.labels;
  const { podSelector, ingress } = specOf("NetworkPolicy");
  const rules: { from: unknown[]; ports: { port: number }[] }[] = ingress;
  const peersOf = (port: number): unknown[] =>
    rules
      .filter(({ ports }) => ports.some((each) => each.port === port))
      .flatMap(({ from }) => from);
  const pods = (matchLabels: object) => ({ podSelector: { matchLabels } });

  assert.deepEqual({ podSelector }, pods(nodes));
  assert.deepEqual(
    specOf("Service").ports.map(({ port }: { port: number }) => peersOf(port)),
    [
      [pods(nodes), pods({ "kafka-client": "true" })],
      [pods(nodes)],
      [pods({ "kafka-metrics": "true" })],
    ],
  );
});
