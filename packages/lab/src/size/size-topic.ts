import { alignColumns } from "../report/align-columns.ts";
import { countText, rateText, type Rate } from "../units.ts";

/** Factor of load growth that the suggested partition count allows for. */
const GROWTH = 3;

/** Inputs of the sizing rule: incoming rate <= rate per thread * partitions, all per second. */
export interface SizeTerms {
  /** The unit of all rates. */
  readonly unit: Rate["unit"];
  readonly arriving: number;
  readonly headroomPercent: number;
  /** Processing rate of one server with `threadsPerServer` threads. */
  readonly perServer: number;
  readonly threadsPerServer: number;
  /** Maximum write rate of one partition. Default: no limit. */
  readonly perPartition?: number | undefined;
}

/** The partitions, threads and servers that `sizeTopic` recommends. */
export interface TopicSize {
  /** The incoming rate, including headroom. */
  readonly target: number;
  readonly threads: number;
  readonly servers: number;
  /** The number of partitions needed to sustain the write rate. */
  readonly partitionsForProducers: number;
  /** The partitions needed if each thread is a member of the group. */
  readonly partitions: number;
  /** The partitions needed if each server is one member that processes keys concurrently. */
  readonly partitionsByKey: number;
}

/** Calculates the number of threads, servers and partitions that a rate requires. */
export function sizeTopic(options: SizeTerms): TopicSize {
  const {
    arriving,
    headroomPercent,
    perServer,
    threadsPerServer,
    perPartition = Infinity,
  } = options;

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

/** Rounds up, ignoring floating-point error in a quotient that should be a whole number. */
function roundUp(value: number): number {
  return Math.max(1, Math.ceil(Number(value.toPrecision(12))));
}

/** Formats the sizing calculation for a terminal, one step per line. */
export function sizeLines(terms: SizeTerms): string[] {
  const { unit, arriving, headroomPercent, perServer, threadsPerServer, perPartition } = terms;
  const size = sizeTopic(terms);
  const rate = (perSecond: number): string => rateText({ perSecond, unit });
  const quotientText = (divisor: number): string =>
    `${rate(size.target)} / ${rate(divisor)}`.replaceAll("/s", "");
  const perThread = perServer / threadsPerServer;
  const byKey =
    `${size.partitionsByKey}, if a server is one member and works on ${threadsPerServer} keys at once ` +
    `(a listener with ordering "key"); ${size.partitionsByKey * GROWTH} allow for three times the load`;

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
      `${quotientText(perThread)} = ${countText(size.threads, "thread")}, on ${countText(size.servers, "server")}`,
    ],
    perPartition === undefined
      ? []
      : [
          "producers",
          `${rate(perPartition)} a partition: ${quotientText(perPartition)} = ${countText(size.partitionsForProducers, "partition")}`,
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
    "Changing the number of partitions later moves keys to other partitions, and breaks their order. Allow for growth now.",
  ];
}
