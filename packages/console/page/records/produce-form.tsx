import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecordDetail, RecordLocation, DisplayValue } from "../../src/api.ts";
import { t } from "../language/language.ts";
import { Field, Form, pairsOf, Select, selectOptions, type FieldGetter } from "../parts/forms.tsx";
import { setQueryParams } from "../route.ts";
import { runMutation, useQuery } from "../server.ts";
import { RECORDS_CHANGED } from "./use-search.ts";

/** Returns whether the record can be edited in the form without changing any of its bytes. */
export function isEditable({ key, value, headers, headerCount }: RecordDetail): boolean {
  const isEditableText = (payload: DisplayValue | null, forbidden: RegExp): boolean =>
    payload !== null &&
    ["text", "json"].includes(payload.format) &&
    !forbidden.test(payload.text) &&
    new TextEncoder().encode(payload.text).length === payload.bytes;
  return (
    (key === null || isEditableText(key, /^$|[\r\n]/)) &&
    isEditableText(value, /\r/) &&
    headers.length === headerCount &&
    headers.every(
      (header) => /^[^=\s]+$/.test(header.name) && isEditableText(header.value, /[\r\n]/),
    )
  );
}

/** Refreshes the record list and opens the record that was just produced. */
export function showProduced({ partition, offset }: RecordLocation): void {
  document.dispatchEvent(new Event(RECORDS_CHANGED));
  setQueryParams({ tab: "", record: `${partition}:${offset}` });
}

/** Names the topic that a dialog writes to. */
export function Destination({ topic }: { topic: string }): VNode {
  return (
    <p class="destination">
      {t("Destination topic:")} <strong>{topic}</strong>
    </p>
  );
}

export function ProduceForm({
  topic,
  original,
  onDone,
}: {
  topic: string;
  original?: RecordDetail;
  onDone: () => void;
}): VNode {
  const send = async (field: FieldGetter): Promise<void> => {
    const value = field("tombstone") === "" ? field("value") : null;
    const produced = await runMutation("produce", {
      topic,
      partition: field("partition"),
      encoding: field("encoding"),
      key: field("key") || null,
      value,
      headers: pairsOf(field("headers")),
    });

    onDone();
    showProduced(produced);
  };

  const headers = original?.headers.map(({ name, value }) => `${name}=${value!.text}`).join("\n");
  return (
    <Form action="Produce" onSubmit={send}>
      <Destination topic={topic} />
      <Field label="Key">
        <input
          name="key"
          autocomplete="off"
          defaultValue={original?.key?.text ?? ""}
          placeholder={t("None")}
        />
      </Field>
      <Field label="Value">
        <textarea
          name="value"
          rows={7}
          spellcheck={false}
          defaultValue={original?.value?.text ?? ""}
        />
      </Field>
      <label class="check">
        <input type="checkbox" name="tombstone" />
        {t("Tombstone (null value)")}
      </label>
      <Field label="Headers (one name=value per line)">
        <textarea name="headers" rows={3} spellcheck={false} defaultValue={headers ?? ""} />
      </Field>
      <PartitionAndFormat topic={topic} />
    </Form>
  );
}

function PartitionAndFormat({ topic }: { topic: string }): VNode {
  const [encoding, setEncoding] = useState("text");
  const { key, value } = useQuery("topicSubjects", { topic }, { once: true }).data ?? {};
  const hasSchema = (key ?? value) !== undefined;
  const text = hasSchema ? "Topic schema" : "Text";

  return (
    <>
      <div class="pair">
        <Field label="Partition">
          <input name="partition" type="number" min="0" placeholder={t("Automatic")} />
        </Field>
        <Select
          label="Key and value format"
          name="encoding"
          value={encoding}
          onChange={setEncoding}
          choices={selectOptions({ text, raw: "Text without a schema", hex: "Hex" })}
        />
      </div>
      {encoding === "text" && key && (
        <p>{t("Enter the key as JSON. It is serialized with the latest schema of {0}.", key)}</p>
      )}
      {encoding === "text" && value && (
        <p>
          {t("Enter the value as JSON. It is serialized with the latest schema of {0}.", value)}
        </p>
      )}
      {encoding !== "text" && hasSchema && (
        <p class="note warn">
          {t("This topic has a schema. Its consumers may fail on a record that does not use it.")}
        </p>
      )}
    </>
  );
}
