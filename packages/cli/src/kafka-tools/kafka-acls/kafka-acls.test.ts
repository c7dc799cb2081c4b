import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterOf, type Cluster } from "@naru/client/tools";
import { CommandRig, type CommandResult } from "../../command.fixture.ts";

const ANN = "--allow-principal User:ann --operation Read";
const BOB = "--allow-principal User:bob --operation Read";
const ALL = "orders ann bob refunds ann";

function acls(rig: CommandRig, flags: string, input = ""): Promise<CommandResult> {
  return rig.kafkaTool("kafka-acls", `--bootstrap-server localhost:9092 ${flags}`, input);
}

async function rigWithAcls(): Promise<CommandRig> {
  const rig = await CommandRig.start({
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
  });
  await acls(rig, `--add ${BOB} --topic orders`);
  await acls(rig, `--add ${ANN} --topic orders --topic refunds`);
  return rig;
}

/** Returns each listed topic, followed by its users. */
async function listed(rig: CommandRig, flags = "--list"): Promise<string | undefined> {
  return (await acls(rig, flags)).out.match(/(?<=name=|principal=User:)\w+/g)?.join(" ");
}

for (const [name, flags, input, code, output, kept] of [
  [
    "removes only the named ACL",
    ` ${ANN}`,
    "Y\n",
    0,
    /remove ACLs: \n.*User:ann/,
    "orders bob refunds ann",
  ],
  ["removes a topic's ACLs without a prompt", " --force", "", 0, /^$/, "refunds ann"],
  ["keeps the ACLs if the answer is no", "", "n\n", 1, /delete all ACLs .*name=orders/, ALL],
  ["fails without an answer", "", "", 1, /found no answer/, ALL],
] as const) {
  test(`kafka-acls --remove ${name}`, async () => {
    const rig = await rigWithAcls();
    const result = await acls(rig, `--remove --topic orders${flags}`, input);

    assert.match(result.out, output);
    assert.equal(result.code, code);
    assert.equal(await listed(rig), kept);
  });
}

test("kafka-acls --add skips an existing ACL, and requires a principal", async () => {
  const rig = await rigWithAcls();

  assert.match((await acls(rig, `--add ${BOB} --topic orders`)).out, /^Acl .* already exists.\n$/);
  assert.match((await acls(rig, "--add --topic orders")).err, /^You must specify one of/);
  assert.equal(await listed(rig), ALL);
});

test("kafka-acls --list filters by topic or principal, and closes its connections", async (t) => {
  const rig = await rigWithAcls();
  const cluster = clusterOf({ runtime: rig.sim });
  const close = t.mock.method(Object.getPrototypeOf(cluster) as Cluster, "close");

  assert.equal(await listed(rig, "--list --topic refunds"), "refunds ann");
  assert.equal(await listed(rig, "--list --principal User:bob"), "orders bob");
  assert.equal(close.mock.callCount(), 2);
});

test("kafka-acls --bootstrap-controller reports a controller without an authorizer", async () => {
  const rig = await CommandRig.startCluster("");
  const { out } = await rig.kafkaTool(
    "kafka-acls",
    "--bootstrap-controller localhost:9093 --remove --force --topic orders",
  );
  assert.match(out, /No Authorizer is configured/i);
});
