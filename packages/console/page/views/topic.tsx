import type { VNode } from "preact";
import type { PartitionRow, TopicDetail } from "../../src/api.ts";
import { formatCount, NONE, formatSize, t } from "../language/language.ts";
import { Action } from "../parts/forms.tsx";
import { lagColumns } from "../parts/health.tsx";
import { Card, StatList, Heading, QueryResult, Tabs } from "../parts/layout.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { ProduceForm } from "../records/produce-form.tsx";
import { Records } from "../records/records.tsx";
import { choiceParam, link } from "../route.ts";
import { useQuery } from "../server.ts";
import { Configs } from "./configs.tsx";
import { GroupLink } from "./groups.tsx";
import { AddPartitions, DeleteTopic, EmptyTopic } from "./topic-actions.tsx";

type ConsumerGroupRow = TopicDetail["readers"][number];

const tabs = {
  records: "Records",
  partitions: "Partitions",
  readers: "Consumer groups",
  configuration: "Configuration",
} as const;

const groupColumns: Column<ConsumerGroupRow>[] = [
  { title: "Group", variant: "main", cell: (group) => <GroupLink {...group} /> },
  ...lagColumns<ConsumerGroupRow>(),
];

const partitionColumns: Column<PartitionRow>[] = [
  { title: "Partition", cell: ({ index }) => index },
  {
    title: "Leader",
    cell: ({ leaderId }) =>
      leaderId < 0 ? (
        <span class="badge bad">{t("None")}</span>
      ) : (
        <a href={link("brokers", leaderId)}>{t("Broker {0}", leaderId)}</a>
      ),
  },
  {
    title: "Replicas",
    cell: ({ replicas, isr }) => (
      <span class="tools">
        {replicas.map((id) =>
          isr.includes(id) ? (
            <span class="tag">{id}</span>
          ) : (
            <span class="badge warn">{t("{0} out of sync", id)}</span>
          ),
        )}
      </span>
    ),
  },
  { title: "Start", variant: "number minor", cell: ({ startOffset }) => startOffset },
  {
    title: "End",
    variant: "number",
    sort: "endOffset",
    cell: ({ endOffset }) => endOffset ?? NONE,
  },
  { title: "Size", variant: "number minor", sort: "bytes", cell: ({ bytes }) => formatSize(bytes) },
  {
    title: "In/s",
    variant: "number minor",
    sort: "inPerSecond",
    cell: ({ inPerSecond }) => formatCount(inPerSecond),
  },
];

export function Topic({ name }: { name: string }): VNode {
  const query = useQuery("topic", { topic: name });
  const tab = choiceParam("tab", Object.keys(tabs));

  return (
    <>
      <Heading title={name} breadcrumb="Topics">
        {query.data && (
          <>
            <DeleteTopic {...query.data.row} />
            <EmptyTopic {...query.data.row} />
            <Action title="Produce a record" variant="primary">
              {(close) => <ProduceForm topic={name} onDone={close} />}
            </Action>
          </>
        )}
      </Heading>
      <QueryResult query={query}>
        {({ row, partitions, readers }) => (
          <>
            <StatList
              figures={[
                ["Records", formatCount(row.records)],
                ["Size", formatSize(row.bytes)],
                ["Records in/s", formatCount(row.inPerSecond)],
                ["Partitions", formatCount(row.partitions)],
                ["Replicas", row.replicas],
                ["Highest lag", formatCount(row.lag)],
              ]}
            />
            <Tabs name="tab" label="Topic" current={tab} choices={tabs} />
            {tab === "records" && (
              <Records topic={name} partitions={partitions.map(({ index }) => index)} />
            )}
            {tab === "partitions" && (
              <Card title="Partitions" tools={<AddPartitions {...row} />}>
                <Table
                  label="Partitions"
                  columns={partitionColumns}
                  rows={partitions}
                  keyOf={({ index }) => index}
                />
              </Card>
            )}
            {tab === "readers" && <ConsumerGroups readers={readers} />}
            {tab === "configuration" && <Configs type="topic" name={name} />}
          </>
        )}
      </QueryResult>
    </>
  );
}

function ConsumerGroups({ readers }: Pick<TopicDetail, "readers">): VNode {
  return (
    <div class="card">
      <Table
        label="Consumer groups"
        columns={groupColumns}
        rows={readers}
        keyOf={({ groupId }) => groupId}
        empty="No consumer groups yet."
      />
    </div>
  );
}
