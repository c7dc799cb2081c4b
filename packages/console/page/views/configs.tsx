import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { ConfigRow } from "../../src/api.ts";
import { duration, NONE, formatSize, t, type Text } from "../language/language.ts";
import { Action, Field, Form, matchesSearch, CanWriteContext, SearchBox } from "../parts/forms.tsx";
import { Card, QueryResult } from "../parts/layout.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { runMutation, useQuery } from "../server.ts";

const sources: Readonly<Record<string, Text>> = {
  topicConfig: "This topic",
  dynamicBrokerConfig: "This broker",
  dynamicDefaultBrokerConfig: "The cluster",
  staticBrokerConfig: "Static broker config",
  defaultConfig: "Default",
};

const columns: Column<ConfigRow>[] = [
  {
    title: "Name",
    variant: "wrap",
    cell: ({ name, documentation }) => <code title={documentation ?? ""}>{name}</code>,
  },
  {
    title: "Value",
    variant: "wrap",
    cell: (row) => (
      <span class="tools">
        <code>{row.isSensitive ? t("(secret)") : (row.value ?? NONE)}</code>
        <small>{humanReadable(row)}</small>
      </span>
    ),
  },
  {
    title: "Source",
    cell: ({ source }) => (
      <span class={source === "defaultConfig" ? "hint" : "badge info"}>
        {t(sources[source] ?? "Unknown")}
      </span>
    ),
  },
];

/** Formats a duration or size setting for display, such as `7 d` for 604800000. */
function humanReadable({ name, value }: ConfigRow): string {
  const number = Number(value);
  if (!Number.isSafeInteger(number) || number < 1_000) return "";
  return name.endsWith(".ms")
    ? duration(number)
    : name.endsWith(".bytes")
      ? formatSize(number)
      : "";
}

export function Configs(resource: { type: "topic" | "broker"; name: string }): VNode {
  const query = useQuery("configs", resource, { once: resource.type === "broker" });
  const editColumn: Column<ConfigRow> = {
    title: "Change",
    variant: "number",
    cell: (row) => <Edit topic={resource.name} row={row} />,
  };
  const allColumns =
    useContext(CanWriteContext) && resource.type === "topic" ? [...columns, editColumn] : columns;

  return (
    <Card title="Configuration" tools={<SearchBox label="Find a key" />}>
      <QueryResult query={query}>
        {(rows) => (
          <Table
            label="Configuration"
            columns={allColumns}
            rows={rows.filter(({ name, value }) => matchesSearch(`${name}=${value ?? ""}`))}
            keyOf={({ name }) => name}
          />
        )}
      </QueryResult>
    </Card>
  );
}

function Edit({ topic, row }: { topic: string; row: ConfigRow }): VNode {
  return (
    <Action title="Change" subject={row.name} variant="plain">
      {(close) => (
        <Form
          action="Save"
          onSubmit={(field) =>
            runMutation("configureTopic", {
              topic,
              key: row.name,
              value: field("reset") === "" ? field("value") : null,
            }).then(close)
          }
        >
          <p class="hint">{row.documentation}</p>
          <Field label="Value">
            <input name="value" defaultValue={row.value ?? ""} />
          </Field>
          {row.source === "topicConfig" && (
            <label class="check">
              <input type="checkbox" name="reset" />
              {t("Reset to default")}
            </label>
          )}
        </Form>
      )}
    </Action>
  );
}
