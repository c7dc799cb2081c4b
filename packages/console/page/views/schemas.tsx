import type { VNode } from "preact";
import type { SubjectDetail, SubjectVersion } from "../../src/api.ts";
import { NONE, t, type Text } from "../language/language.ts";
import { Diff } from "../parts/diff.tsx";
import { SearchBox } from "../parts/forms.tsx";
import { Card, CopyButton, StatList, Heading, QueryResult } from "../parts/layout.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { indentedTokens } from "../records/payload.tsx";
import { setQueryParams, link, queryParam } from "../route.ts";
import { useQuery } from "../server.ts";

const typeNames = { AVRO: "Avro", PROTOBUF: "Protobuf", JSON: "JSON Schema" };

const subjectColumns: readonly Column<string>[] = [
  {
    title: "Subject",
    variant: "main",
    cell: (name) => (
      <a class="name" href={link("schemas", name)}>
        {name}
      </a>
    ),
  },
];

const referenceColumns: readonly Column<SubjectVersion["references"][number]>[] = [
  { title: "Name", variant: "main", cell: ({ name }) => name },
  {
    title: "Subject",
    cell: ({ subject, version }) => <a href={link("schemas", subject, { version })}>{subject}</a>,
  },
  { title: "Version", variant: "number", cell: ({ version }) => version },
];

export function Schemas(): VNode {
  const search = queryParam("search").toLowerCase();

  return (
    <>
      <Heading title={t("Schemas")}>
        <SearchBox label="Find a subject" />
      </Heading>
      <QueryResult query={useQuery("subjects", {})}>
        {(names) => (
          <div class="card">
            <Table
              label="Schemas"
              columns={subjectColumns}
              rows={names.filter((name) => name.toLowerCase().includes(search))}
              keyOf={(name) => name}
              empty={search === "" ? "There are no schemas yet." : "No matches."}
            />
          </div>
        )}
      </QueryResult>
    </>
  );
}

export function Subject({ name }: { name: string }): VNode {
  const input = { subject: name, version: queryParam("version"), base: queryParam("base") };
  return (
    <>
      <Heading title={name} breadcrumb="Schemas" />
      <QueryResult query={useQuery("subject", input, { once: true })}>
        {(detail) => <Version {...detail} />}
      </QueryResult>
    </>
  );
}

function Version({ versions, shown, base, compatibility }: SubjectDetail): VNode {
  const compared = base ?? shown;
  const select = (label: Text, current: number, choose: (version: string) => void): VNode => (
    <label class="check">
      {t(label)}
      <select value={current} onChange={({ currentTarget }) => choose(currentTarget.value)}>
        {versions.map((version) => (
          <option value={version}>{version}</option>
        ))}
      </select>
    </label>
  );

  const tools = (
    <>
      {select("Version", shown.version, (version) => setQueryParams({ version, base: "" }))}
      {versions.length > 1 &&
        select("Compare with", compared.version, (version) => setQueryParams({ base: version }))}
      <CopyButton text={shown.schema} />
    </>
  );

  return (
    <>
      <StatList
        figures={[
          ["Format", typeNames[shown.schemaType]],
          ["Schema ID", shown.id],
          ["Versions", versions.length],
          ["Compatibility", compatibility ?? NONE],
        ]}
      />
      <Card title="Schema" tools={tools}>
        <Diff before={textOf(compared)} after={textOf(shown)} />
      </Card>
      {shown.references.length > 0 && (
        <Card title="References">
          <Table
            label="References"
            columns={referenceColumns}
            rows={shown.references}
            keyOf={({ name }) => name}
          />
        </Card>
      )}
    </>
  );
}

function textOf({ schemaType, schema }: SubjectVersion): string {
  return `${schemaType === "PROTOBUF" ? schema.trimEnd() : indentedTokens(schema).join("")}\n`;
}
