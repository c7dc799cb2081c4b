import assert from "node:assert/strict";
import { topic, type Kafka } from "@naru/client";
import { avro, SchemaRegistryClient } from "@naru/schema-registry/serdes";
import type { Visitor } from "./console-browser.ts";

/** Registers two versions, then views their difference and a record with a schema header. */
export async function compareSchemas(visitor: Visitor, kafka: Kafka, url: string): Promise<void> {
  const registry = new SchemaRegistryClient({
    url,
    valueSchemaIdSerializer: "HeaderSchemaIdSerializer",
  });
  const versions = [
    [{ name: "id", type: "int" }],
    [
      { name: "id", type: "long" },
      { name: "note", type: "string", default: "<b>none</b>" },
    ],
  ];
  await using producer = kafka.producer();
  for (const fields of versions) {
    const value = avro(registry, { schema: { type: "record", name: "Invoice", fields } });
    await producer.send({ topic: topic("invoices", { value }), value: { id: 7 } });
  }
  await visitor.open("");
  await visitor.press("link", "Schemas");
  await visitor.press("link", "invoices-value");
  await visitor.waitForText("<b>none</b>");
  assert.match(await visitor.page.locator("del").innerText(), /"int"/);
  await visitor.audit("schema");
  await visitor.choose("Version", "1");
  await visitor.page.locator("del").waitFor({ state: "detached" });
  await visitor.open("topics/invoices");
  await visitor.waitForText('{"id":7,"note":"<b>none</b>"}');
}

/** Produces to the Avro topic of `compareSchemas`, first with a misspelled field. */
export async function produceWithSchema(visitor: Visitor): Promise<void> {
  await visitor.press("button", "Produce a record");
  await visitor.waitForText("latest schema of invoices-value");
  await visitor.find("textbox", "Value").fill('{"id":8,"ntoe":"paid"}');
  await visitor.press("button", "Produce");
  await visitor.waitForText("the schema has no field ntoe");
  await visitor.audit("produce-schema");

  await visitor.find("textbox", "Value").fill('{"id":8}');
  await visitor.press("button", "Produce");
  // Only serialization with the schema adds the default.
  await visitor.waitForText('"note": "<b>none</b>"');
  await visitor.page.keyboard.press("Escape");
}
