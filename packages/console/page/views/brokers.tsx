import type { VNode } from "preact";
import type { BrokerRow } from "../../src/api.ts";
import { formatCount, NONE, formatSize, t } from "../language/language.ts";
import { StatList, Heading, QueryResult } from "../parts/layout.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { link } from "../route.ts";
import { useQuery } from "../server.ts";
import { BrokerActivity } from "./broker-activity.tsx";
import { Configs } from "./configs.tsx";

const statColumns: Column<BrokerRow>[] = [
  { title: "Rack", variant: "minor", cell: ({ rack }) => rack ?? NONE },
  {
    title: "Leaders",
    variant: "number",
    sort: "leaders",
    cell: ({ leaders }) => formatCount(leaders),
  },
  {
    title: "Replicas",
    variant: "number minor",
    sort: "replicas",
    cell: ({ replicas }) => formatCount(replicas),
  },
  { title: "On disk", variant: "number", sort: "bytes", cell: ({ bytes }) => formatSize(bytes) },
  {
    title: "Free space",
    variant: "number minor",
    sort: "usableBytes",
    cell: ({ usableBytes }) => formatSize(usableBytes),
  },
];

const columns: Column<BrokerRow>[] = [
  {
    title: "Broker",
    variant: "main",
    cell: ({ nodeId, address, failure }) => (
      <>
        <a class="name" href={link("brokers", nodeId)}>
          {t("Broker {0}", nodeId)}
        </a>
        <small>{address}</small>
        <small>{failure}</small>
      </>
    ),
  },
  ...statColumns,
];

export function Brokers(): VNode {
  const query = useQuery("brokers", {});
  return (
    <>
      <Heading title={t("Brokers")} />
      <QueryResult query={query}>
        {(rows) => (
          <div class="card">
            <Table label="Brokers" columns={columns} rows={rows} keyOf={({ nodeId }) => nodeId} />
          </div>
        )}
      </QueryResult>
    </>
  );
}

export function Broker({ name }: { name: string }): VNode {
  const row = useQuery("brokers", {}).data?.find(({ nodeId }) => String(nodeId) === name);
  return (
    <>
      <Heading title={t("Broker {0}", name)} breadcrumb="Brokers">
        {row && <span class="tag">{row.address}</span>}
      </Heading>
      {row && <StatList figures={statColumns.map(({ title, cell }) => [title, cell(row)])} />}
      <BrokerActivity name={name} />
      <Configs type="broker" name={name} />
    </>
  );
}
