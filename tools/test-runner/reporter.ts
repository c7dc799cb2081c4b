// A reporter for Node's test runner. It writes one `TestMessage` per line to file descriptor 3,
// because the tests themselves may write to stdout and stderr.
import * as fs from "node:fs";
import * as path from "node:path";
import { Transform } from "node:stream";
import type { EventData } from "node:test";
import type { TestEvent } from "node:test/reporters";
import { inspect } from "node:util";

export type TestMessage =
  | { readonly type: "passed" | "skipped" | "finished" }
  | { readonly type: "started"; readonly title: string }
  | { readonly type: "failed"; readonly title: string; readonly error: string }
  | { readonly type: "output"; readonly text: string };

/** The names of the current test and its suites, by nesting level. */
const names: string[] = [];

function send(message: TestMessage): void {
  fs.writeFileSync(3, `${JSON.stringify(message)}\n`);
}

function titleOf(
  name: string,
  { file = ".", line }: { file?: string | undefined; line?: number | undefined },
): string {
  return `${name} (${path.relative(".", file)}:${line})`;
}

function sendPass({ details, skip, todo }: EventData.TestPass): void {
  if (skip || todo) send({ type: "skipped" });
  else if (details.type !== "suite") send({ type: "passed" });
}

function sendFailure({ details: { error }, name, nesting, file, line }: EventData.TestFail): void {
  if ("failureType" in error && error.failureType === "subtestsFailed") return;

  const fullName = [...names.slice(0, nesting), name].join(" > ");
  const cause: unknown = error.cause ?? error;
  send({
    type: "failed",
    title: titleOf(fullName, { file, line }),
    error: typeof cause === "string" ? cause : inspect(cause, { depth: 5 }),
  });
}

function report({ type, data }: TestEvent): void {
  switch (type) {
    case "test:dequeue":
      return send({ type: "started", title: titleOf(data.name, data) });
    case "test:start":
      names[data.nesting] = data.name;
      return;
    case "test:pass":
      return sendPass(data);
    case "test:fail":
      return data.todo ? send({ type: "skipped" }) : sendFailure(data);
    case "test:diagnostic":
      // An error that is thrown after the end of its test is only a diagnostic.
      if (data.message.startsWith("Error")) send({ type: "output", text: `${data.message}\n` });
      return;
    case "test:summary":
      return send({ type: "finished" });
    default:
  }
}

export default new Transform({
  writableObjectMode: true,
  transform(event: TestEvent, _encoding, done) {
    report(event);
    done();
  },
});
