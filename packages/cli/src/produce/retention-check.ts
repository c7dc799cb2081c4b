import { abortable } from "@naru/client/parts";
import {
  authorizedTopicOperations,
  PublicAdmin,
  type Cluster,
  type Config,
} from "@naru/client/tools";
import { advise, type Clock, type WarningOwner } from "@naru/runtime";

/** Maximum time that the command waits for the topic's configuration after its last write. */
const CONFIG_GRACE_MS = 1_000;

interface RetentionCheckOptions {
  readonly topic: string;
  readonly clock: Clock;
  readonly warnings: WarningOwner;
}

/**
 * Warns once if written records are already older than the topic's retention time. The check runs
 * in the background, and stays silent if the topic's configuration cannot be read.
 */
export class RetentionCheck {
  readonly #cluster: Cluster;
  readonly #options: RetentionCheckOptions;
  readonly #cancel = new AbortController();
  #lookup: Promise<void> | undefined;
  /** Infinite until the configuration is known. */
  #retentionMs = Infinity;
  #ageMsMax = 0;

  constructor(cluster: Cluster, options: RetentionCheckOptions) {
    this.#cluster = cluster;
    this.#options = options;
  }

  /** Registers a written record, with the age that its timestamp had when it was sent. */
  onWritten(ageMs: number): void {
    if (ageMs <= this.#ageMsMax) return;
    this.#ageMsMax = ageMs;

    // An automatically created topic exists only after the first write.
    this.#lookup ??= this.#readRetention();
    this.#warnIfExpired();
  }

  /** Waits briefly for a configuration request that is still in flight. */
  async finish(): Promise<void> {
    const timer = this.#options.clock.schedule(CONFIG_GRACE_MS, () => this.#cancel.abort());
    await this.#lookup;
    timer.cancel();
  }

  async #readRetention(): Promise<void> {
    const { signal } = this.#cancel;
    const config = await abortable({ signal }, () => this.#readConfig()).catch(() => undefined);
    if (config === undefined) return;

    this.#retentionMs = retentionMsOf(config);
    this.#warnIfExpired();
  }

  /** Checks the permission first, because a broker logs a denied DescribeConfigs request. */
  async #readConfig(): Promise<Config | undefined> {
    const name = this.#options.topic;
    const operations: readonly string[] = await authorizedTopicOperations(
      this.#cluster,
      name,
    ).catch(() => []);
    // The client has just written to the topic, so an empty list means that none were reported.
    if (operations.length > 0 && !operations.includes("describeConfigs")) return undefined;

    const admin = new PublicAdmin(this.#cluster);
    const options = { signal: this.#cancel.signal };
    return (await admin.describeConfigs([{ type: "topic", name }], options))[0];
  }

  #warnIfExpired(): void {
    if (this.#ageMsMax <= this.#retentionMs) return;

    const { topic, warnings } = this.#options;
    advise(
      warnings,
      "NARU_OLD_TIMESTAMP",
      `Warning: records were written with timestamps that are older than retention.ms=${this.#retentionMs} ` +
        `of topic ${topic}. Retention can delete them at any time. If you need them, raise it now, as with ` +
        `'naru topic alter ${topic} --config retention.ms=-1', and check that none were deleted.`,
    );
  }
}

/** Returns the age at which a record's own timestamp makes it expire, or infinity. */
function retentionMsOf({ entries }: Config): number {
  const valueOf = (key: string): string | undefined => entries.get(key)?.value ?? undefined;
  const isDeleting = valueOf("cleanup.policy")?.includes("delete") === true;
  const keepsTimestamps = valueOf("message.timestamp.type") !== "LogAppendTime";
  const retentionMs = Number(valueOf("retention.ms"));

  return isDeleting && keepsTimestamps && retentionMs >= 0 ? retentionMs : Infinity;
}
