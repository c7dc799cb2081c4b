import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type AclBinding } from "@naru/client";
import { CommandRig, ownerOf } from "../command.fixture.ts";

const withAcls = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:ANONYMOUS",
};
const withLogin = {
  ...withAcls,
  listeners: "PLAINTEXT://localhost:9092,SASL_PLAINTEXT://localhost:9094",
  "sasl.enabled.mechanisms": "SCRAM-SHA-512",
  "sasl.jaas.config": "org.apache.kafka.common.security.scram.ScramLoginModule required;",
};

async function rigWithKim(config: Record<string, string> = withAcls): Promise<CommandRig> {
  const rig = await CommandRig.start(config);
  await rig.line("user create kim --password-file -", "secret");
  await rig.line("acl allow kim --consume salaries");
  return rig;
}

/** Creates a user, and returns the flag that authenticates as that user. */
async function logIn(rig: CommandRig, user: string): Promise<string> {
  await rig.line(`user create ${user} --password-file -`, "secret");
  const lines = [
    "bootstrap.servers=localhost:9094",
    "security.protocol=SASL_PLAINTEXT",
    "sasl.mechanism=SCRAM-SHA-512",
    `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="${user}" password="secret";`,
  ];
  rig.files.set("login", lines.join("\n"));
  return "--command-config login";
}

/** Splits a command as a POSIX shell does. Fails on an unquoted special character. */
function wordsOf(line: string): string[] {
  const words = line.match(/(?:[\w./:=,@%+-]|'[^']*'|\\')+/g)!;
  assert.equal(words.join(" "), line);
  return words.map((word) => word.replaceAll(/'([^']*)'|\\(')/g, "$1$2"));
}

const listOf = async (rig: CommandRig, subject: string): Promise<string> =>
  (await rig.line(`${subject} list`)).out;

test("user delete removes the user's ALLOW rules and all mechanisms, and keeps other rules", async () => {
  const rig = await rigWithKim();
  await rig.line("user create kim --mechanism SCRAM-SHA-256");
  await rig.line("acl deny kim --consume secrets");
  await rig.line("acl allow kimberly --operation READ --topic salaries");
  await rig.line("acl allow * --operation READ --topic news");
  await rig.line("user create *");

  assert.equal((await rig.line("user delete kim")).code, 0);
  assert.equal((await rig.line("user delete *")).code, 0);

  const rules = (await listOf(rig, "acl")).match(/^User.*(ALLOW|DENY)/gm)!;
  assert.deepEqual(rules.map((rule) => rule.replaceAll(/ +/g, " ")).toSorted(), [
    "User:* TOPIC news ALLOW",
    "User:kim TOPIC secrets DENY",
    "User:kimberly TOPIC salaries ALLOW",
  ]);
  assert.equal((await rig.line("user list --json")).out, "[]\n");
});

test(
  "the printed commands restore exactly the removed rules",
  { skip: process.platform === "win32" },
  async () => {
    for (const user of ["kim", "o'neil $(id)", "-kim", "User:kim"]) {
      const rig = await CommandRig.start(withAcls);
      const admin = new Kafka({ bootstrapServers: "localhost:9092", runtime: rig.sim }).admin();
      const differences: Partial<AclBinding>[] = [
        {},
        { resourceName: "*" },
        { resourceName: "-a", patternType: "prefixed", operation: "all" },
        { resourceType: "group", resourceName: "it's $HOME; a" },
        { resourceType: "group", resourceName: "a*" },
        { resourceType: "group", resourceName: "*", patternType: "prefixed" },
        { resourceType: "cluster", resourceName: "kafka-cluster", operation: "clusterAction" },
        { resourceType: "transactionalId", operation: "write", host: "10.0.0.7" },
        { resourceType: "delegationToken", operation: "describe" },
        { resourceType: "user", resourceName: "User:a", operation: "createTokens" },
        { host: "::1" },
        { host: "example.com" },
      ];
      const topic = { resourceType: "topic", resourceName: "a", patternType: "literal" } as const;
      const rule = {
        principal: `User:${user}`,
        host: "*",
        operation: "read",
        permissionType: "allow",
      } as const;
      await rig.sim.run(
        admin.createAcls(differences.map((each) => ({ ...topic, ...rule, ...each }))),
      );
      await rig.naru(["user", "create", "--", user]);
      const stored = async () => new Set(await rig.sim.run(admin.describeAcls()));
      const before = await stored();

      const { out } = await rig.naru(["user", "delete", "--", user]);
      assert.equal((await stored()).size, 0);
      for (const [, command = "", ...args] of out.trim().split("\n").map(wordsOf)) {
        const result = await (command === "acl"
          ? rig.naru([command, ...args])
          : rig.kafkaTool("kafka-acls", args));
        assert.equal(result.code, 0, result.err);
      }
      assert.deepEqual(await stored(), before);
    }
  },
);

test("--keep-acls keeps the rules, and so does a name without credentials", async () => {
  const rig = await rigWithKim();
  const before = await listOf(rig, "acl");

  assert.equal((await rig.line("user delete kim --keep-acls")).code, 0);
  assert.match((await rig.line("user delete kim")).err, /does not exist/);
  assert.equal(await listOf(rig, "acl"), before);
});

test("a caller without ALTER on the cluster changes nothing", async () => {
  const rig = await rigWithKim(withLogin);
  await rig.line("acl allow viewer --operation DESCRIBE --cluster");

  const { out, err } = await rig.line(`user delete kim ${await logIn(rig, "viewer")}`);
  assert.match(err, /kim was not deleted.*requires ALTER on the cluster/s);
  assert.equal(out, "");
  assert.match(await listOf(rig, "acl"), /User:kim/);
});

test("a user cannot remove the rule that allows its own deletion", async () => {
  const rig = await rigWithKim(withLogin);
  await rig.line("acl allow ops --operation ALTER --cluster");
  const login = await logIn(rig, "ops");

  assert.match((await rig.line(`user delete ops ${login}`)).err, /Run it as another user/);
  const { code, out } = await rig.line(`user delete kim ${login}`);
  assert.equal(code, 0);
  assert.match(
    out,
    /^naru acl allow kim --operation \w+ --topic salaries --command-config login$/m,
  );
});

for (const step of ["deleteAcls", "alterUserScramCredentials"] as const) {
  test(`after a failure of ${step}, the rules are printed, and the command can be repeated`, async (t) => {
    const rig = await rigWithKim();
    const failing = t.mock.method(ownerOf(step), step, () => Promise.reject(new Error("Lost.")));

    const { code, out } = await rig.line("user delete kim");
    assert.equal(code, 1);
    assert.match(out, /acl allow kim --operation READ --topic salaries/);

    failing.mock.restore();
    assert.equal((await rig.line("user delete kim")).code, 0);
    assert.doesNotMatch((await listOf(rig, "acl")) + (await listOf(rig, "user")), /kim/);
  });
}
