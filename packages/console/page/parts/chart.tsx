import type { HistoryPoint, LagHistory } from "@naru/monitor/words";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { t, time, type Text } from "../language/language.ts";
import { dataOf, plotIn, type Plotted } from "./plot.ts";
import { Table, type Column } from "./table.tsx";

/** A time series chart, with a text summary and a table of the same points. */
export function Chart({
  title,
  history,
  ...plotted
}: Plotted & { title: Text; history: LagHistory }): VNode {
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<ReturnType<typeof plotIn>>(null);
  const [isListed, setListed] = useState(false);

  useEffect(() => {
    const created = (plot.current = plotIn(box.current!, plotted));
    return () => created.destroy();
  }, []);
  useEffect(() => plot.current!.setData(dataOf(history, plotted)), [history]);

  const { lines, format } = plotted;
  const columns: Column<HistoryPoint>[] = [
    { title: "Time", cell: ({ timeMs }) => time(timeMs) },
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
      <div ref={box} class="plot" aria-hidden="true" />
      <details onToggle={({ currentTarget }) => setListed(currentTarget.open)}>
        <summary>{t("Show as table")}</summary>
        {isListed && (
          <Table
            label={title}
            columns={columns}
            rows={history.points.toReversed()}
            keyOf={({ timeMs }) => timeMs}
            rowsAtFirst={12}
          />
        )}
      </details>
    </figure>
  );
}
