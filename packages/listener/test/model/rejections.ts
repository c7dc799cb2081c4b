import type { FaultyWorld } from "@naru/harness/simulation/fault-injection";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import type { OffsetCommitRequest } from "@naru/protocol/messages/offset-commit";
import type { ProduceRequest } from "@naru/protocol/messages/produce";
import type { Plan } from "./plan.ts";

const REJECTION_MS_MAX = 4_000;
/** Often longer than a revocation or `close` waits. */
const STALL_MS_MAX = 30_000;
const INTERVAL_MS_MAX = 10_000;
/** A few ranges fit, but no isolated key. */
const SMALL_METADATA_LENGTH = 20;

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Makes the brokers reject the requests that a plan names. */
export class Rejections {
  /** The periods in which requests were rejected, in order. */
  readonly periods: Period[] = [];
  readonly config: Readonly<Record<string, number>>;
  readonly #rejected: Plan["rejected"];
  readonly #isStall: boolean;
  #isRejecting = false;

  constructor({ rejected, hasStalledForwarding }: Plan) {
    this.#isStall = hasStalledForwarding === true;
    this.#rejected = rejected;
    this.config =
      rejected === "long metadata" ? { "offset.metadata.max.bytes": SMALL_METADATA_LENGTH } : {};
  }

  readonly imitation: Imitation = (request) => {
    const rejected = this.#isRejecting ? this.#rejected : "nothing";
    if (rejected === "forwarded records" && isForwarding(request))
      return request.fail(this.#isStall ? "NOT_ENOUGH_REPLICAS" : "TOPIC_AUTHORIZATION_FAILED");
    if (rejected === "commits" && isCommitOfMember(request))
      return request.fail("UNKNOWN_SERVER_ERROR");
    return request.handle();
  };

  /** Alternates between periods in which the requests fail and periods in which they succeed. */
  async repeatUntil(isDone: () => boolean, { kafka, random }: FaultyWorld): Promise<void> {
    const { clock } = kafka.runtime;
    if (this.#rejected !== "forwarded records" && this.#rejected !== "commits") return;

    while (!isDone()) {
      const fromMs = clock.nowMs();
      this.#isRejecting = true;
      await clock.after(random.integer(this.#isStall ? STALL_MS_MAX : REJECTION_MS_MAX));
      this.#isRejecting = false;
      this.periods.push({ fromMs, toMs: clock.nowMs() });

      await clock.after(random.integer(INTERVAL_MS_MAX));
    }
  }
}

type Request = Parameters<Imitation>[0];

/** Searches the records for a header, because a request names its topics only by ID. */
function isForwarding({ api, body }: Request): boolean {
  if (api !== "Produce") return false;

  const partitions = (body as ProduceRequest).topicData.flatMap((topic) => topic.partitionData);
  return partitions.some(({ records }) => Buffer.from(records!).includes("kafka_original-topic"));
}

/** A listener that cannot commit the first offsets of its retry topics fails to start. */
function isCommitOfMember({ api, body }: Request): boolean {
  if (api === "TxnOffsetCommit") return true;
  return api === "OffsetCommit" && (body as OffsetCommitRequest).memberId !== "";
}
