import type { listenerJobs } from "./listener-jobs.ts";
import type { nestJobs } from "./nest-jobs.ts";
import { SINK } from "./orders.ts";

/** A job of `run.ts`, or a shell command with the variables NARU, BROKER and SIZE. */
export type Program =
  | { readonly job: keyof typeof listenerJobs | keyof typeof nestJobs }
  | { readonly command: string };

export interface Feature {
  readonly title: string;
  readonly peerTitle: string;
  readonly naru: Program;
  readonly peer: Program;
  /** Limits the small records of a slow job. */
  readonly countMax?: number;
}

const KCAT = 'kcat -q -b "$BROKER"';
const KCAT_CONSUME = `${KCAT} -C -t $SIZE -e`;
const KCAT_PRODUCE = `${KCAT} -P -t ${SINK} -K '|' -X enable.idempotence=true`;

function naruCommand(args: string): Program {
  return { command: `"$NARU" ${args} --bootstrap-server "$BROKER"` };
}

/** The features, by their names for `--only`. */
export const features = {
  typed: {
    title: "A listener with a Zod topic",
    peerTitle: "KafkaJS with the schema",
    naru: { job: "typed" },
    peer: { job: "typedPeer" },
  },
  nest: {
    title: "A NestJS listener",
    peerTitle: "@nestjs/microservices",
    naru: { job: "nest" },
    peer: { job: "nestPeer" },
  },
  threads: {
    title: "A handler on worker threads",
    peerTitle: "A bare message round trip",
    naru: { job: "threads" },
    peer: { job: "threadsPeer" },
    countMax: 45_000,
  },
  redrive: {
    title: "naru dlt redrive",
    peerTitle: "kcat piped to kcat",
    naru: naruCommand(`dlt redrive $SIZE --to ${SINK}`),
    peer: { command: `${KCAT_CONSUME} -K '|' | ${KCAT_PRODUCE}` },
  },
  consume: {
    title: "naru consume",
    peerTitle: "kcat",
    naru: naruCommand("consume $SIZE --from-beginning --exit-at-end"),
    peer: { command: KCAT_CONSUME },
  },
  produce: {
    title: "naru produce, text",
    peerTitle: "kcat",
    naru: naruCommand(`produce ${SINK} --key-separator '|' --file $SIZE.txt`),
    peer: { command: `${KCAT_PRODUCE} -l $SIZE.txt` },
  },
  "produce-json": {
    title: "naru produce, JSON",
    peerTitle: "kcat with text",
    naru: naruCommand(`produce ${SINK} --input-format json --file $SIZE.ndjson`),
    peer: { command: `${KCAT_PRODUCE} -l $SIZE.txt` },
  },
  stream: {
    title: "RecordStream",
    peerTitle: "Readable.from(consumer)",
    naru: { job: "recordStream" },
    peer: { job: "recordStreamPeer" },
  },
  batch: {
    title: "Batches of a Zod topic",
    peerTitle: "KafkaJS eachBatch with the schema",
    naru: { job: "typedBatch" },
    peer: { job: "typedBatchPeer" },
  },
  send: {
    title: "KafkaTemplate with a Zod topic",
    peerTitle: "KafkaJS with arrays and the schema",
    naru: { job: "typedSend" },
    peer: { job: "typedSendPeer" },
  },
  transaction: {
    title: "A transactional listener",
    peerTitle: "KafkaJS transactions",
    naru: { job: "transaction" },
    peer: { job: "transactionPeer" },
    countMax: 1_500,
  },
  reply: {
    title: "Request and reply",
    peerTitle: "@nestjs/microservices",
    naru: { job: "reply" },
    peer: { job: "replyPeer" },
    countMax: 9_000,
  },
  waits: {
    title: "rateLimit and delayMs",
    peerTitle: "A listener without them",
    naru: { job: "delayed" },
    peer: { job: "plain" },
  },
} as const satisfies Record<string, Feature>;
