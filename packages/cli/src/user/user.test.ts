import assert from "node:assert/strict";
import { test } from "node:test";
import { fromProperties } from "@naru/client/config";
import { CommandRig } from "../command.fixture.ts";

test("a user can be created only once, given quotas, and deleted", async () => {
  const rig = await CommandRig.start();
  assert.match((await rig.line("user create alice")).out, /^\w{24}\n$/);
  assert.match((await rig.line("user create alice")).err, /exists/);
  await rig.line("user alter alice --produce-rate 10MB --consume-rate 1KiB");
  assert.match(
    (await rig.line("user list")).out,
    /alice +SCRAM-SHA-512 +consumer_byte_rate=1024,producer_byte_rate=10000000/,
  );
  await rig.line("user alter alice --produce-rate none --consume-rate none");
  await rig.line("user delete alice");
  assert.equal((await rig.line("user list --json")).out, "[]\n");
  assert.match(
    (await rig.line("user alter alice --new-password")).err,
    /User '\w+' does not exist/,
  );
});

test("a supplied password is not echoed, and round-trips through the generated Java properties", async () => {
  const rig = await CommandRig.start();
  const password = 'a"b\\c =d';
  assert.equal((await rig.line("user create bob --password-file -", `${password}\n`)).out, "");
  const { out } = await rig.line("user settings bob --password-file -", password);
  assert.deepEqual(fromProperties(out).sasl, {
    mechanism: "SCRAM-SHA-512",
    username: "bob",
    password,
  });
});

test("blank lines after a password are ignored, and a space at its end is reported", async () => {
  const rig = await CommandRig.start();
  await rig.line("user create bob");
  const read = async (text: string): Promise<unknown[]> => {
    const { out, err } = await rig.line("user settings bob --password-file -", text);
    return [(fromProperties(out).sasl as { password: string }).password, /whitespace/.test(err)];
  };
  assert.deepEqual(await read("secret\r\n\r\n  \r\n"), ["secret", false]);
  assert.deepEqual(await read("secret \n"), ["secret ", true]);
  assert.equal((await rig.line("user settings bob --password-file -", "a\nb\n")).code, 1);
});
