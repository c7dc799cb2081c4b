// The API report and the telemetry sources name everything that a listener reports.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { test } from "node:test";

const root = path.dirname(import.meta.dirname);
const read = (file: string) => fs.readFileSync(path.join(root, file), "utf8");
const matches = (text: string, pattern: RegExp) => Array.from(text.matchAll(pattern), (m) => m[1]!);

/** Returns the code spans in the first column of the table under a heading. */
function documented(heading: string): string[] {
  const section = read("docs/reference/listeners.md").split(`\n## ${heading}\n`)[1]!;
  const rows = /^\|-.*\n((?:\|.*\n)+)/m.exec(section)![1]!;
  return matches(matches(rows, /^\| (.*?) \|/gm).join(), /`(.*?)`/g).toSorted();
}

function fieldsOf(name: string): string[] {
  const declaration = new RegExp(`^interface ${name}\\b.*?^}`, "ms");
  const body = declaration.exec(read("packages/listener/api/index.api.md"))![0];
  return matches(body, /^ {4}(?:readonly )?(\w+)/gm);
}

test("the listener reference lists every event", () => {
  assert.deepEqual(documented("Events"), fieldsOf("ListenerEvents").toSorted());
});

test("the listener reference lists every field of state()", () => {
  const fields = [...fieldsOf("ListenerState"), ...fieldsOf("ListenerLoad")];
  assert.deepEqual(documented("State"), fields.toSorted());
});

test("the listener reference lists every metric", () => {
  const sources = fs.globSync("packages/listener/src/**/*.ts", { cwd: root });
  const text = sources.filter((file) => !file.endsWith(".test.ts")).map(read);
  const instruments = /\.create\w*(?:Counter|Gauge|Histogram)\(\s*([^,)]+)/g;

  const names = matches(text.join("\n"), instruments).map((name) => name.replaceAll('"', ""));
  assert.deepEqual(documented("Metrics"), names.toSorted());
});
