// Checks each command's requests and output against scripted responses.
// test/schema-registry.slow.test.ts runs the commands against a real registry.
import assert from "node:assert/strict";
import { test } from "node:test";
import { RestClient } from "@naru/schema-registry/tools";
import { CommandRig } from "../command.fixture.ts";

const SUBJECT = "/subjects/orders";
const schema = '"int"';
const stored = { subject: "orders", version: 12, id: 345, schema };

function checked(isCompatible: boolean): object {
  return {
    [`GET ${SUBJECT}/versions?deleted=false`]: [12],
    [`POST /compatibility${SUBJECT}/versions?verbose=true&normalize=false`]: {
      is_compatible: isCompatible,
    },
  };
}

const cases: [line: string, responses: object, code: number, output: RegExp][] = [
  [
    "delete orders",
    { [`DELETE ${SUBJECT}?permanent=false`]: [3, 12] },
    0,
    /^Soft-deleted versions 3, 12 of orders/,
  ],
  [
    "delete orders --permanent --json",
    { [`DELETE ${SUBJECT}?permanent=true`]: [3] },
    0,
    /^{"subject":"orders","versions":\[3\],"permanent":true}/,
  ],
  [
    "delete orders latest",
    { [`DELETE ${SUBJECT}/versions/latest?permanent=false`]: 12 },
    0,
    /^Soft-deleted version 12 /,
  ],
  [
    "delete orders 12 --permanent",
    { [`DELETE ${SUBJECT}/versions/12?permanent=true`]: 12 },
    0,
    /^Permanently deleted version 12 /,
  ],
  ["delete orders 1e1", {}, 1, /expected a number or 'latest'/],
  [
    "list",
    { "GET /subjects?deleted=false": ["orders"], [`GET ${SUBJECT}/versions/latest`]: stored },
    0,
    /^SUBJECT +VERSION {3}ID +TYPE\norders +12 +345 +AVRO\n$/,
  ],
  ["get orders 12", { [`GET ${SUBJECT}/versions/12`]: stored }, 0, /^"int"\n$/],
  ["get --id 345", { "GET /schemas/ids/345": stored }, 0, /^"int"\n$/],
  ["get orders --id 345", {}, 1, /either a subject or --id/],
  ["check orders order.avsc", checked(true), 0, /^order.avsc is compatible/],
  ["check orders order.avsc --json", checked(false), 1, /"isCompatible":false/],
  ["register orders blank.avsc", {}, 1, /blank.avsc is empty/],
  ["register orders order.avsc --reference Item", {}, 1, /expected NAME=SUBJECT/],
];

async function rigWithSchemas(): Promise<CommandRig> {
  const rig = await CommandRig.start();
  rig.files.set("order.avsc", schema).set("blank.avsc", " \n");
  return rig;
}

test("a schema command sends only the requests for its arguments, and prints the result", async (t) => {
  const rig = await rigWithSchemas();
  const { mock } = t.mock.method(
    RestClient.prototype,
    "request",
    async (_method: string, _path: string) => {},
  );

  for (const [line, responses, code, output] of cases) {
    const requests: string[] = [];
    mock.mockImplementation(async (method: string, path: string) => {
      requests.push(`${method} ${path}`);
      return Reflect.get(responses, `${method} ${path}`) as never;
    });
    const result = await rig.line(`schema ${line}`);

    assert.deepEqual(requests, Object.keys(responses), line);
    assert.match(result.out + result.err, output);
    assert.equal(result.code, code, line);
  }
});

test("schema register sends the file with its type and references", async (t) => {
  const rig = await rigWithSchemas();
  const { mock } = t.mock.method(RestClient.prototype, "request", async () => stored);
  const { out } = await rig.line(
    "schema register orders order.avsc --reference Item=items:27 --reference Tax=taxes --json",
  );

  const references = [
    { name: "Item", subject: "items", version: 27 },
    { name: "Tax", subject: "taxes", version: -1 },
  ];
  assert.deepEqual(mock.calls[0]!.arguments[2], { schemaType: "AVRO", schema, references });
  assert.deepEqual(JSON.parse(out), { subject: "orders", version: 12, id: 345 });
});
