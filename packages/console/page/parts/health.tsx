import { sparklineOf, type Health, type LagFigures } from "@naru/monitor/words";
import type { VNode } from "preact";
import type { GroupRow } from "../../src/api.ts";
import { formatCount, t, formatWaitingTime, type Text } from "../language/language.ts";
import type { Column } from "./table.tsx";

const badges: Readonly<Record<Health, readonly [Text, string]>> = {
  losing: ["Losing", "bad"],
  down: ["Down", "bad"],
  stalled: ["Stalled", "bad"],
  behind: ["Behind", "warn"],
  unknown: ["Unknown", "quiet"],
  catchingUp: ["Catching up", "info"],
  ok: ["OK", "good"],
  abandoned: ["Abandoned", "quiet"],
};

function toneOf(health: Health): string {
  return badges[health][1];
}

export function HealthBadge({ health }: { health: Health }): VNode {
  return <span class={`badge ${toneOf(health)}`}>{t(badges[health][0])}</span>;
}

export function Sparkline(group: GroupRow): VNode | null {
  const { recentLags: lags, health } = group;
  if (lags.length < 2) return null;
  const line = sparklineOf(group)
    .map((height, index) => `${(96 * index) / (lags.length - 1)},${26 - 24 * height}`)
    .join(" ");
  return (
    <svg
      class={`sparkline ${toneOf(health)}`}
      viewBox="0 0 96 28"
      role="img"
      aria-label={t("From {0} to {1}", formatCount(lags[0]), formatCount(lags.at(-1)))}
    >
      <polygon points={`0,28 ${line} 96,28`} />
      <polyline points={line} />
    </svg>
  );
}

/** Returns the lag to display. `lag` alone omits partitions without a commit, such as new ones. */
export function shownLag({ lag, unread }: Pick<LagFigures, "lag" | "unread">): number | null {
  return (unread ?? 0) > (lag ?? 0) ? unread : lag;
}

/** Returns the lag columns shared by the group, topic consumer and partition tables. */
export function lagColumns<Row extends LagFigures>(): Column<Row>[] {
  return [
    { title: "Health", cell: ({ health }) => <HealthBadge health={health} /> },
    {
      title: "Lag",
      variant: "number",
      sort: "lag",
      sortValue: shownLag,
      cell: (row) => formatCount(shownLag(row)),
    },
    { title: "Waiting", variant: "number minor", sort: "waitingMs", cell: formatWaitingTime },
    {
      title: "In/s",
      variant: "number minor",
      cell: ({ recordsPerSecond }) => formatCount(recordsPerSecond?.in),
    },
    {
      title: "Out/s",
      variant: "number minor",
      cell: ({ recordsPerSecond }) => formatCount(recordsPerSecond?.out),
    },
  ];
}
