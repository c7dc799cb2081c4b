// test/command-line-guide.slow.cluster.test.ts runs the jq filters that these hints contain.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

const SOURCE = '"topic":"t","partition":0,"offset":1';

for (const [input, hint] of [
  ['[{"value":"a"}]', /JSON array.*jq -c '\.\[\]'/],
  ['[\n  {"value":"a"}\n]', /JSON array[^]*jq 1\.7/],
  ['{\r\n  "value": "a"\r\n}', /pretty-printed JSON.*jq -c '\.'[^]*rpk/],
  ['{"id":7}', /omit --input-format json[^]*jq 1\.7/],
  ['{"sensor":"a","value":21.5}', /omit --input-format json/],
  [`{${SOURCE},"tstype":"create","ts":5,"broker":1,"key":null,"payload":"a"}`, /kcat -J.*jq/],
  [`{${SOURCE},"key":"k","timestamp":5}`, /rpk topic consume.*jq/],
  ["[INFO] started", undefined],
  ['{"key":"k"}', undefined],
  ['{"value":"a","header":[]}', undefined],
] as const) {
  test(`the rejected input ${JSON.stringify(input)} gets ${hint ? "a" : "no"} hint`, async () => {
    const rig = await CommandRig.start();

    const { code, err } = await rig.line("produce t --input-format json", input);

    assert.equal(code, 1);
    assert.match(err, hint ?? /^[^\n]*$/);
  });
}

test("the output of consume --json is produced as text, with one hint", async () => {
  const rig = await CommandRig.start();
  await rig.line("produce source", "a\nb\n");
  const { out: records } = await rig.line("consume source --from-beginning --exit-at-end --json");

  const { code, err } = await rig.line("produce t", records);

  assert.equal(code, 0);
  assert.match(err, /^Hint: [^\n]*add --input-format json\. \[NARU_JSON_RECORDS_AS_TEXT\]$/);
  assert.equal((await rig.line("consume t --from-beginning --exit-at-end")).out, records);
});

test("other JSON is produced as text without a hint", async () => {
  const rig = await CommandRig.start();
  const auditEvent = `{${SOURCE},"timestamp":5,"headers":[],"value":"a","user":"kim"}`;
  const envelope = `{${SOURCE},"timestamp":"2026-01-31","headers":{},"value":{"id":7}}`;

  for (const line of ['{"key":"k","value":"v"}', auditEvent, envelope, "null", "{"])
    assert.deepEqual(await rig.line("produce t", line), { code: 0, out: "", err: "" });
});
