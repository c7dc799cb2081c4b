import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { TopicRow } from "../../src/api.ts";
import { formatCount, formatSize, t } from "../language/language.ts";
import { SearchBox } from "../parts/forms.tsx";
import { shownLag } from "../parts/health.tsx";
import { Heading, QueryResult } from "../parts/layout.tsx";
import { INITIAL_ROW_COUNT, Table, type Column } from "../parts/table.tsx";
import { setQueryParams, link, queryParam } from "../route.ts";
import { useQuery } from "../server.ts";
import { CreateTopic } from "./topic-actions.tsx";

export const topicColumns: readonly Column<TopicRow>[] = [
  { title: "Topic", variant: "main", cell: (row) => <TopicName {...row} /> },
  {
    title: "Partitions",
    variant: "number minor",
    sort: "partitions",
    cell: ({ partitions }) => formatCount(partitions),
  },
  {
    title: "Records",
    variant: "number",
    sort: "records",
    cell: ({ records }) => formatCount(records),
  },
  { title: "Size", variant: "number minor", sort: "bytes", cell: ({ bytes }) => formatSize(bytes) },
  {
    title: "In/s",
    variant: "number minor",
    sort: "inPerSecond",
    cell: ({ inPerSecond }) => formatCount(inPerSecond),
  },
  {
    title: "Consumer groups",
    variant: "number minor",
    sort: "readers",
    cell: ({ readers }) => readers,
  },
  {
    title: "Highest lag",
    variant: "number",
    sort: "lag",
    sortValue: shownLag,
    cell: (row) => formatCount(shownLag(row)),
  },
];

export function TopicName({ name, leaderless, underReplicated }: TopicRow): VNode {
  return (
    <span class="tools">
      <a class="name" href={link("topics", name)}>
        {name}
      </a>
      {leaderless > 0 && (
        <span class="badge bad">{t("Partitions without a leader: {0}", leaderless)}</span>
      )}
      {underReplicated > 0 && (
        <span class="badge warn">{t("Under-replicated partitions: {0}", underReplicated)}</span>
      )}
    </span>
  );
}

export function Topics(): VNode {
  const [limit, setLimit] = useState(INITIAL_ROW_COUNT);
  const [search, internal] = [queryParam("search"), queryParam("internal")];
  const query = useQuery("topics", { search, internal, sort: queryParam("sort"), limit });

  return (
    <>
      <Heading title={t("Topics")}>
        <SearchBox label="Find a topic" />
        <label class="check">
          <input
            type="checkbox"
            checked={internal !== ""}
            onChange={() => setQueryParams({ internal: internal === "" ? "yes" : "" })}
          />
          {t("Internal topics")}
        </label>
        <CreateTopic />
      </Heading>
      <QueryResult query={query}>
        {(found) => (
          <div class="card">
            <Table
              label="Topics"
              columns={topicColumns}
              {...found}
              keyOf={({ name }) => name}
              onMore={setLimit}
              empty={search === "" ? "There are no topics yet." : "No matches."}
            />
          </div>
        )}
      </QueryResult>
    </>
  );
}
