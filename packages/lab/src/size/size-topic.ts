import { alignColumns } from "../report/align-columns.ts";
import { countText, rateText, type Rate } from "../units.ts";

/** Growth that the suggested number of partitions leaves room for. */
const GROWTH = 3;

/** The terms of: what arrives <= what one thread does x partitions. All rates are per second. */
export interface SizeTerms {
  /** The unit of all rates. */
  readonly unit: Rate["unit"];
  readonly arriving: number;
  readonly headroomPercent: number;
  /** What one server processes with `threadsPerServer` threads. */
  readonly perServer: number;
  readonly threadsPerServer: number;
  /** What one partition takes from a producer. Default: no limit. */
  readonly perPartition?: number | undefined;
}

export interface TopicSize {
  /** The arriving rate with its headroom. */
  readonly target: number;
  readonly threads: number;
  readonly servers: number;
  /** The partitions that producers need. */
  readonly partitionsForProducers: number;
  /** The partitions needed if each thread is a member of the group. */
  readonly partitions: number;
  /** The partitions needed if each server is one member, and works on several keys at once. */
  readonly partitionsByKey: number;
}

/** Works out how many threads, servers and partitions a rate needs. */
export function sizeTopic(terms: SizeTerms): TopicSize {
  const { arriving, headroomPercent, perServer, threadsPerServer, perPartition = Infinity } = terms;
  const target = (arriving * (100 + headroomPercent)) / 100;
  const threads = roundUp((target * threadsPerServer) / perServer);
  const servers = roundUp(threads / threadsPerServer);
  const partitionsForProducers = roundUp(target / perPartition);
  return {
    target,
    threads,
    servers,
    partitionsForProducers,
    partitions: Math.max(threads, partitionsForProducers),
    partitionsByKey: Math.max(servers, partitionsForProducers),
  };
}

/** 120 / 0.3 is 400, although its double is a little more. */
function roundUp(value: number): number {
  return Math.max(1, Math.ceil(Number(value.toPrecision(12))));
}

/** The sum, step by step. */
export function sizeLines(terms: SizeTerms): string[] {
  const { unit, arriving, headroomPercent, perServer, threadsPerServer, perPartition } = terms;
  const size = sizeTopic(terms);
  const rate = (perSecond: number): string => rateText({ perSecond, unit });
  const over = (divisor: number): string =>
    `${rate(size.target)} / ${rate(divisor)}`.replaceAll("/s", "");
  const perThread = perServer / threadsPerServer;
  const byKey =
    `${size.partitionsByKey}, if a server is one member and works on ${threadsPerServer} keys at once ` +
    `(our listener, ordering "key"); ${size.partitionsByKey * GROWTH} leave room for three times the load`;
  const rows = [
    [
      "arrive",
      rate(arriving) +
        (headroomPercent > 0 ? `, with ${headroomPercent} % to spare ${rate(size.target)}` : ""),
    ],
    [
      "one server",
      `${rate(perServer)} with ${countText(threadsPerServer, "thread")}: ${rate(perThread)} a thread`,
    ],
    [
      "needed",
      `${over(perThread)} = ${countText(size.threads, "thread")}, on ${countText(size.servers, "server")}`,
    ],
    perPartition === undefined
      ? []
      : [
          "producers",
          `${rate(perPartition)} a partition: ${over(perPartition)} = ${countText(size.partitionsForProducers, "partition")}`,
        ],
    [
      "partitions",
      `${size.partitions}, if each thread is a member of the group (Spring's concurrency)`,
    ],
    threadsPerServer > 1 ? ["", byKey] : [],
  ];
  return [
    ...alignColumns(rows.filter((row) => row.length > 0)),
    "",
    "Changing the number of partitions later moves keys to other partitions, and breaks their order. Leave room now.",
  ];
}
