import {
  BACKLOG,
  backlogMetrics,
  backlogName,
  backlogRecordCount,
  BASELINE,
  delayName,
  LIVE,
  type ResultKind,
  resultKinds,
  type Route,
  routes,
  type Size,
  sizes,
  statistics,
} from "../load/streams-costs/costs-load.ts";
import type { Row, Section } from "./section.ts";

const kindLabels: Readonly<Record<ResultKind, string>> = {
  final: "Final result",
  update: "Updated count",
};

const routeLabels: Readonly<Record<Route, string>> = {
  direct: "no repartition",
  repartition: "one repartition",
};

function delayRows(kind: ResultKind, route: Route, size: Size): Row[] {
  const { partitionCount } = LIVE.sizes[size];
  return Object.keys(statistics).map((statistic) => ({
    label: `${kindLabels[kind]}, ${routeLabels[route]}, ${partitionCount} partitions, ${statistic} ms`,
    measurement: delayName(size, route, kind, statistic),
  }));
}

function backlogRows(size: Size): Row[] {
  const total = ` of ${backlogRecordCount(size).toLocaleString("en")}`;
  return backlogMetrics.map((metric) => ({
    label: `Backlog of ${BACKLOG.hours[size]} hours, ${metric}${metric === "records counted" ? total : ""}`,
    measurement: backlogName(size, metric),
  }));
}

function trafficText(size: Size): string {
  const { partitionCount, keyCount } = LIVE.sizes[size];
  const rate = ((keyCount * 1_000) / LIVE.sendIntervalMs).toLocaleString("en");
  return `about ${rate} records per second with ${keyCount} keys on ${partitionCount} partitions`;
}

export const streamsCosts: Section = {
  title: "Streams latency and state",
  run: "streams-costs",
  description: [
    `The same program runs with the defaults, with \`at_least_once\`, and with the defaults of Naru ${BASELINE.version}. ` +
      "That release processes at least once, and its stream time does not wait for input. " +
      "One instance shares the cores with the load generator and a Naru broker that does not sync. " +
      "Each cell is from one run, without a control, so small differences are noise.\n",
    `Live traffic is ${sizes.map(trafficText).join(", or ")}. ` +
      `It is measured for ${LIVE.measuredMs / 1_000} s after ${LIVE.warmUpMs / 1_000} s of warm-up, by \`read_committed\` consumers. ` +
      "The applications with and without a `groupBy` repartition run at the same time. Each produces both kinds of result.\n",
    `- **A final result** is a suppressed count, for windows of ${LIVE.windowMs} ms with a grace period of ${LIVE.graceMs / 1_000} s. ` +
      "Its delay starts with the send of the first record that closes the window, so it excludes the grace period.",
    "- **An updated count** has no window. Its delay is from the send of a record to the receipt of the first count that includes it.",
    "- **A backlog** is written before the application starts, with timestamps that end at the current time. " +
      `It has ${BACKLOG.partitionCount} partitions in timestamp order, ` +
      `and is counted in windows of ${BACKLOG.windowMs / 1_000} s after a repartition. ` +
      `Each window has one record for each of ${BACKLOG.keyCount} keys. ` +
      `The number of rows in the store is extrapolated from ${BACKLOG.sampledKeyCount} keys, ` +
      `which are queried every ${BACKLOG.sampleIntervalMs} ms. ` +
      "It includes expired rows that have not been deleted yet. " +
      "The size on disk is that of the state directory. A row that expires before the next checkpoint is only ever in memory. " +
      "Memory is the peak resident set size. " +
      "A record that is dropped as late is not counted, and needs no state.",
  ].join("\n"),
  columns: [
    { heading: "Naru", contestant: "default" },
    { heading: "Naru with `at_least_once`", contestant: "at_least_once", isVariant: true },
    { heading: `Naru ${BASELINE.version}`, contestant: "baseline", isVariant: true },
  ],
  rows: [
    ...resultKinds.flatMap((kind) =>
      routes.flatMap((route) => sizes.flatMap((size) => delayRows(kind, route, size))),
    ),
    ...sizes.flatMap(backlogRows),
  ],
  isSingleRun: true,
};
