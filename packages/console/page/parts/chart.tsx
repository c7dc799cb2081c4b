import type { HistoryPoint, LagHistory } from "@naru/monitor/words";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { t, formatTime, type Text } from "../language/language.ts";
import { dataOf, createPlot, type PlotSpec } from "./plot.ts";
import { Table, type Column } from "./table.tsx";

/** A time series chart, with a text summary and a table of the same points. */
export function Chart({
  title,
  history,
  ...plotSpec
}: PlotSpec & { title: Text; history: LagHistory }): VNode {
  const container = useRef<HTMLDivElement>(null);
  const plot = useRef<ReturnType<typeof createPlot>>(null);
  const [isTableOpen, setTableOpen] = useState(false);

  useEffect(() => {
    const created = (plot.current = createPlot(container.current!, plotSpec));
    return () => created.destroy();
  }, []);
  useEffect(() => plot.current!.setData(dataOf(history, plotSpec)), [history]);

  const { lines, format } = plotSpec;
  const columns: Column<HistoryPoint>[] = [
    { title: "Time", cell: ({ timeMs }) => formatTime(timeMs) },
    ...lines.map(({ label, field }) => ({
      title: label,
      variant: "number",
      cell: (point: HistoryPoint) => format(point[field]),
    })),
    { title: "Rebalances", variant: "number", cell: ({ rebalances }) => rebalances },
  ];

  const summaries = lines.map(({ label, field }) => {
    const values = history.points.flatMap((point) => point[field] ?? []);
    const summary = t(
      "from {0} to {1}, maximum {2}",
      format(values[0] ?? null),
      format(values.at(-1) ?? null),
      format(Math.max(0, ...values)),
    );
    return lines.length === 1 ? summary : `${t(label)} ${summary}`;
  });

  return (
    <figure class="chart">
      <figcaption>
        <strong>{t(title)}</strong>
        <small>{summaries.join("; ")}</small>
      </figcaption>
      <div ref={container} class="plot" aria-hidden="true" />
      <details onToggle={({ currentTarget }) => setTableOpen(currentTarget.open)}>
        <summary>{t("Show as table")}</summary>
        {isTableOpen && (
          <Table
            label={title}
            columns={columns}
            rows={history.points.toReversed()}
            keyOf={({ timeMs }) => timeMs}
            initialRowCount={12}
          />
        )}
      </details>
    </figure>
  );
}
