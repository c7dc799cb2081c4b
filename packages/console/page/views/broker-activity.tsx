import type { VNode } from "preact";
import type { RequestRow } from "../../src/api.ts";
import { formatCount, NONE, formatSize, t } from "../language/language.ts";
import { Card, StatList } from "../parts/layout.tsx";
import { Table, type Column } from "../parts/table.tsx";
import { useQuery } from "../server.ts";

function milliseconds(ms: number | null): string {
  return ms === null ? NONE : `${ms.toFixed(ms < 10 ? 2 : 0)} ms`;
}

const columns: Column<RequestRow>[] = [
  { title: "Request", variant: "main", cell: ({ request }) => request },
  {
    title: "Requests/s",
    variant: "number",
    sort: "perSecond",
    cell: ({ perSecond }) => formatCount(perSecond),
  },
  {
    title: "Median",
    variant: "number minor",
    sort: "medianMs",
    cell: ({ medianMs }) => milliseconds(medianMs),
  },
  {
    title: "99th percentile",
    variant: "number",
    sort: "p99Ms",
    cell: ({ p99Ms }) => milliseconds(p99Ms),
  },
];

/** Shows request rates, latency and disk use, if the broker serves metrics. */
export function BrokerActivity({ name }: { name: string }): VNode | null {
  const { data, error } = useQuery("brokerMetrics", { name });
  if (error !== undefined) return <p class="hint">{error}</p>;
  if (data === undefined) return null;
  if (data === null)
    return (
      <p class="hint">
        {t("Request rates and latency require a Naru broker with --metrics-port.")}
      </p>
    );

  const used = data.diskUsedFraction;
  return (
    <>
      <StatList
        figures={[
          ["Bytes in/s", formatSize(data.bytesInPerSecond)],
          ["Bytes out/s", formatSize(data.bytesOutPerSecond)],
          ["Disk used", used === null ? NONE : `${Math.round(100 * used)}%`],
          ["Disk sync (p99)", milliseconds(data.syncP99Ms)],
        ]}
      />
      <Card title="Requests">
        <Table
          label="Requests"
          columns={columns}
          rows={data.requests}
          keyOf={({ request }) => request}
        />
      </Card>
    </>
  );
}
