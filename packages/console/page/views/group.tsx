import {
  DAY_MS,
  HOUR_MS,
  MINUTE_MS,
  type GroupLag,
  type LagHistory,
  type Member,
  type PartitionLag,
} from "@naru/monitor/words";
import type { VNode } from "preact";
import { formatCount, duration, NONE, t, formatWaitingTime } from "../language/language.ts";
import { Chart } from "../parts/chart.tsx";
import { Action, withAllOption, Select } from "../parts/forms.tsx";
import { lagColumns, shownLag } from "../parts/health.tsx";
import { Card, StatList, Heading, QueryResult, Tabs } from "../parts/layout.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { setQueryParams, choiceParam, link, queryParam } from "../route.ts";
import { useQuery } from "../server.ts";
import { DeleteGroup } from "./delete-group.tsx";
import { GroupHealth } from "./groups.tsx";
import { ResetOffsets } from "./reset-offsets.tsx";

const spansMs = {
  "2h": 2 * HOUR_MS,
  "15m": 15 * MINUTE_MS,
  day: DAY_MS,
  week: 7 * DAY_MS,
  month: 31 * DAY_MS,
  year: 366 * DAY_MS,
};
const spanTitles = {
  "15m": "15 min",
  "2h": "2 h",
  day: "Day",
  week: "Week",
  month: "Month",
  year: "Year",
} as const;

const partitionColumns: Column<PartitionLag>[] = [
  {
    title: "Partition",
    variant: "main",
    cell: ({ topic, partition }) => (
      <a class="name" href={link("topics", topic, { partition })}>
        {topic}-{partition}
      </a>
    ),
  },
  ...lagColumns<PartitionLag>(),
  {
    title: "Committed",
    variant: "number",
    cell: ({ topic, partition, committedOffset: at }) =>
      at === null ? (
        NONE
      ) : (
        <a
          href={link("topics", topic, { partition, from: "offset", at })}
          title={t("Show the unread records")}
        >
          {at}
        </a>
      ),
  },
  { title: "End", variant: "number minor", cell: ({ endOffset }) => endOffset ?? NONE },
  { title: "Member", variant: "minor", cell: ({ member }) => member?.clientId ?? NONE },
];

/** In a share group, a partition has neither a committed offset nor an owner. */
const sharePartitionColumns = partitionColumns.filter(
  ({ title }) => title !== "Committed" && title !== "Member",
);

export function Group({ name }: { name: string }): VNode {
  const query = useQuery("group", { group: name });
  const { data } = query;

  return (
    <>
      <Heading title={name} breadcrumb="Groups">
        {data && <Action title="Delete the group">{() => <DeleteGroup {...data} />}</Action>}
        {data && (
          <Action title="Reset offsets">
            {(close) => <ResetOffsets group={data} onDone={close} />}
          </Action>
        )}
      </Heading>
      <QueryResult query={query}>
        {(group) => (
          <>
            <div class="card">
              <GroupHealth group={group} />
            </div>
            <StatList
              figures={[
                ["Lag", formatCount(shownLag(group))],
                ["Waiting time", formatWaitingTime(group)],
                ["Records in/s", formatCount(group.recordsPerSecond?.in)],
                ["Committed/s", formatCount(group.recordsPerSecond?.out)],
                ["Members", group.memberCount],
                ["Records lost", formatCount(group.lostRecords)],
              ]}
            />
            <History {...group} />
            <Card title="Partitions">
              <Table
                label="Partitions"
                columns={group.isShareGroup === true ? sharePartitionColumns : partitionColumns}
                rows={group.partitions}
                keyOf={({ topic, partition }) => `${topic}-${partition}`}
                empty="The group has no offsets."
              />
            </Card>
            <Members {...group} />
          </>
        )}
      </QueryResult>
    </>
  );
}

function History({ groupId, topics }: GroupLag): VNode {
  const span = choiceParam("span", Object.keys(spansMs) as (keyof typeof spansMs)[]);
  const topic = topics.length === 1 ? topics[0]!.topic : queryParam("topic");
  const query = useQuery(
    "history",
    { group: groupId, topic, spanMs: spansMs[span] },
    { once: spansMs[span] > DAY_MS },
  );

  const tools = (
    <>
      {topics.length > 1 && (
        <Select
          label="Topic"
          name="topic"
          value={topic}
          choices={withAllOption(topics.map((each) => each.topic))}
          onChange={(topic) => setQueryParams({ topic })}
        />
      )}
      <Tabs name="span" label="Time range" variant="segments" current={span} choices={spanTitles} />
    </>
  );

  return (
    <Card title="History" tools={tools}>
      <QueryResult query={query}>{(history) => <Charts history={history} />}</QueryResult>
    </Card>
  );
}

function Charts({ history }: { history: LagHistory }): VNode {
  return history.points.length < 2 ? (
    <p class="empty">{t("Charts appear after the first few polls, unless --no-history is set.")}</p>
  ) : (
    <div class="charts">
      <Chart
        title="Lag"
        history={history}
        format={formatCount}
        lines={[{ label: "Lag", field: "lag", colour: "--first-line" }]}
      />
      <Chart
        title="Waiting time"
        history={history}
        format={(ms) => duration(ms ?? 0)}
        lines={[{ label: "Waiting", field: "waitingMs", colour: "--second-line" }]}
      />
      <Chart
        title="Records per second"
        history={history}
        format={formatCount}
        lines={[
          { label: "In/s", field: "inPerSecond", colour: "--third-line" },
          { label: "Out/s", field: "outPerSecond", colour: "--first-line" },
        ]}
      />
      <Chart
        title="Members"
        history={history}
        format={formatCount}
        lines={[{ label: "Members", field: "members", colour: "--third-line" }]}
      />
      <p class="hint">
        {t(
          "Dashed lines mark rebalances: {0} in this time range.",
          formatCount(history.points.reduce((sum, { rebalances }) => sum + rebalances, 0)),
        )}
      </p>
    </div>
  );
}

function Members({ members, partitions, state, isShareGroup = false }: GroupLag): VNode {
  const partitionsByMember = Map.groupBy(partitions, ({ member }) => member?.memberId);
  const columns: Column<Member>[] = [
    {
      title: "Member",
      variant: "main",
      cell: ({ clientId, memberId }) => (
        <>
          {clientId}
          <small>{memberId}</small>
        </>
      ),
    },
    { title: "Host", variant: "minor", cell: ({ host }) => host.replace(/^\//, "") },
  ];

  const ownerColumns: Column<Member>[] = [
    {
      title: "Partitions",
      variant: "number",
      cell: ({ memberId }) => partitionsByMember.get(memberId)?.length ?? 0,
    },
    {
      title: "Lag",
      variant: "number",
      cell: ({ memberId }) => {
        const lags = (partitionsByMember.get(memberId) ?? []).flatMap(({ lag }) => lag ?? []);
        return lags.length === 0 ? NONE : formatCount(lags.reduce((sum, lag) => sum + lag));
      },
    },
  ];

  return (
    <Card title="Members" tools={<span class="tag">{state}</span>}>
      <Table
        label="Members"
        columns={isShareGroup ? columns : [...columns, ...ownerColumns]}
        rows={members}
        keyOf={({ memberId }) => memberId}
        empty="The group has no members."
      />
    </Card>
  );
}
