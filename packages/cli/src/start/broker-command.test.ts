import assert from "node:assert/strict";
import { test } from "node:test";
import { brokerCommand } from "./broker-command.ts";

test("the suggested command to add a broker includes --host unless the controller is on loopback", () => {
  const command = (host: string, secure: boolean): string =>
    brokerCommand({ commandName: "naru", secure, controller: { host, port: 9093 } });
  assert.equal(command("localhost", false), "naru start --controllers localhost:9093");
  assert.equal(command("a", true), "naru start --secure --controllers a:9093 --host HOST");
  assert.equal(
    command("a", false),
    "naru start --controllers a:9093 --host HOST --insecure-listen",
  );
});

test("the suggested command keeps --secure-dir", () => {
  const controller = { host: "localhost", port: 9093 };
  assert.equal(
    brokerCommand({ commandName: "naru", secure: true, secureDir: "keys", controller }),
    "naru start --secure --secure-dir keys --controllers localhost:9093",
  );
});
