import assert from "node:assert/strict";
import { test } from "node:test";
import { parseJaasConfig } from "@naru/connection";
import * as fc from "fast-check";
import { formatLoginModule, parseJaasFile } from "./jaas-file.ts";

const FILE = String.raw`// Users
KafkaServer{ /* two
  modules */ a.Plain REQUIRED
    user_ann = "a//b;}\"\\\101\t" // not a value
    "user_bo@example.com"='it"s' debug=true;
  a.Scram optional;
};
Empty {};`;

test("sections, modules, comments, quotes and escapes are read as Java reads them", () => {
  const options = new Map([
    ["user_ann", 'a//b;}"\\A\t'],
    ["user_bo@example.com", 'it"s'],
    ["debug", "true"],
  ]);
  assert.deepEqual(Object.fromEntries(parseJaasFile(FILE.replaceAll("\n", "\r\n"))), {
    KafkaServer: [
      { className: "a.Plain", options },
      { className: "a.Scram", options: new Map() },
    ],
    Empty: [],
  });
});

test("a syntax error reports the line and the problem without quoting the file", () => {
  for (const [text, message] of [
    ['A {\nb required\nc="secret"\n};', /^line 4: expected another option, or ';'/],
    ['A {\nb required c="secret;\n};', /^line 2: expected the value.*straight quotes/],
    ['A {\nb c="secret"; };', /^line 2: expected the control flag/],
    ["# secret\nA {};", /^line 1: .*start comments with \/\//],
    ["A {}", /^line 1: expected ';' after '}'/],
    ["secret {};\nsecret {};", /^line 2: the section is defined twice/],
  ] as const) {
    assert.throws(
      () => parseJaasFile(text),
      (error: Error) => message.test(error.message) && !error.message.includes("secret"),
    );
  }
});

test("any user name and password round-trip through a JAAS file and through sasl.jaas.config", async () => {
  const unit = fc.constantFrom(..."a1_.-@ '\"\\\n\r\t;={}/*é\u2028".split(""));
  const property = fc.property(fc.string({ unit }), fc.string({ unit }), (user, password) => {
    const module = { className: "a.B", options: new Map([[`user_${user}`, password]]) };
    const text = formatLoginModule(module);
    assert.deepEqual(parseJaasFile(`A { ${text} };`).get("A"), [module]);
    assert.deepEqual(parseJaasConfig(text), module);
  });
  await fc.assert(property, { seed: 1, numRuns: 2000 });
});

test("a damaged file is parsed, or rejected with a line number", async () => {
  const edit = fc.tuple(fc.nat(FILE.length), fc.nat(8), fc.string({ maxLength: 3 }));
  const property = fc.property(edit, ([at, count, inserted]) => {
    try {
      parseJaasFile(FILE.slice(0, at) + inserted + FILE.slice(at + count));
    } catch (error) {
      assert.match((error as Error).message, /^line \d: /);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 5000 });
});
