import {
  CLOCK_AHEAD_MS,
  EXPECTED,
  GRACE_MS,
  inputs,
  KILL_COUNT,
  PAYMENT_DELAY_MS,
  type ScenarioName,
  scenarioNames,
  STOP,
  UPTIME_MS,
  WINDOW_MS,
} from "../load/streams-correctness/correctness-load.ts";
import type { Row, Section } from "./section.ts";

const { stop, join, clock, kills } = inputs;
const stopMinutes = STOP.durationMs / 60_000;
const aheadMinutes = CLOCK_AHEAD_MS / 60_000;

const labels: Readonly<Record<ScenarioName, string>> = {
  stop: `\`groupBy\` and windows, stopped for ${stopMinutes} minutes: events counted`,
  join: "A left join on a backlog: orders reported as paid, and never as unpaid",
  clock: `One event from a clock that is ${aheadMinutes} minutes ahead: later events counted`,
  kills: `${KILL_COUNT} kills: events counted`,
};

export const streamsCorrectness: Section = {
  title: "Streams correctness",
  run: "streams-correctness",
  description: [
    "Both libraries run the same topologies with their default settings, on one Apache Kafka broker. " +
      "Each cell is an exact count from one run, read with `read_committed`. The size of an error varies between runs. " +
      `Windows are ${WINDOW_MS / 1_000} s long, with a grace period of ${GRACE_MS / 1_000} s. ` +
      "Except in the join, events are sent in real time and reach their topic within the grace period.\n",
    `- **The stop.** ${stop.perSecond} events per second arrive on ${stop.partitionCount} partitions, ` +
      "and are counted in windows after a repartition. " +
      `The application is closed cleanly after ${STOP.afterMs / 1_000} s, and restarted ${stopMinutes} minutes later.`,
    "- **The join.** The orders and payments are written before the application starts, " +
      `with timestamps that cover the previous ${join.count / join.perSecond / 60} minutes. ` +
      `Each topic has ${join.partitionCount} partitions in timestamp order, and is repartitioned by order ID. ` +
      `Every payment is ${PAYMENT_DELAY_MS} ms after its order, and the join accepts ${WINDOW_MS / 1_000} s.`,
    `- **The wrong clock.** One event has a timestamp ${aheadMinutes} minutes in the future. ` +
      `It is followed by ${clock.perSecond} events per second on the same partition, which are counted in windows.`,
    `- **The kills.** ${kills.perSecond} events per second are counted after a repartition. ` +
      `Each process gets \`SIGKILL\` after its tasks have run for ${UPTIME_MS / 1_000} s, ` +
      "and is restarted immediately with its state directory. " +
      "Kafka Streams then waits for its session timeout of 45 s, which is not part of that time. " +
      "Its default is at-least-once processing, which permits these duplicates. Its `exactly_once_v2` setting is not measured.\n",
    `After the last event and the last restart, each application runs for another ${UPTIME_MS / 1_000} s, ` +
      "which exceeds Kafka Streams' commit interval of 30 s. It is closed cleanly before its output is read.",
  ].join("\n"),
  columns: [
    { heading: "Naru", contestant: "naru" },
    { heading: "Kafka Streams", contestant: "java" },
    { heading: "Correct result", contestant: EXPECTED, isVariant: true },
  ],
  rows: scenarioNames.map((name): Row => ({ label: labels[name], measurement: name })),
  isSingleRun: true,
};
