import type { Admin } from "@naru/client";
import { isMarkedRetriable, messageOf, type Logger } from "@naru/runtime";
import { StreamsError } from "../streams-error.ts";
import type { InternalTopic } from "./internal-topics.ts";

const RETENTION_KEY = "retention.ms";

/**
 * Raises the retention of an existing window or session changelog to that of a new one. Throws
 * RETENTION_TOO_SHORT if that is rejected and the changelog would delete rows that the store keeps.
 */
export async function raiseChangelogRetention(
  { name, configs, storeRetentionMs }: InternalTopic,
  admin: Admin,
  logger: Logger,
): Promise<void> {
  if (storeRetentionMs === undefined) return;

  const wanted = configs[RETENTION_KEY]!;
  const currentMs = await describeRetentionMs(name, admin, logger);
  if (currentMs === undefined || currentMs >= parseRetentionMs(wanted)) return;

  try {
    await admin.incrementalAlterConfigs([
      { type: "topic", name, set: { [RETENTION_KEY]: wanted } },
    ]);
    logger.info(
      `streams: raised ${RETENTION_KEY} of topic ${name} from ${currentMs} to ${wanted}.`,
    );
  } catch (cause) {
    // The additional retention is only a margin.
    if (currentMs >= storeRetentionMs)
      return logger.info(
        `streams: ${RETENTION_KEY} of topic ${name} was not raised. ${messageOf(cause)}`,
      );
    if (isMarkedRetriable(cause)) throw cause;

    throw new StreamsError(
      "RETENTION_TOO_SHORT",
      `Changelog topic ${name} has ${RETENTION_KEY}=${currentMs}, but its store keeps rows for ` +
        `${storeRetentionMs} ms, so a restore would lose rows. The retention could not be raised: ` +
        `${messageOf(cause)}\nAllow ALTER_CONFIGS on the topic, or run: naru topic alter ${name} ` +
        `--config ${RETENTION_KEY}=${wanted}`,
      { cause },
    );
  }
}

/** Returns undefined if the configuration cannot be read, as without DESCRIBE_CONFIGS. */
async function describeRetentionMs(
  name: string,
  admin: Admin,
  logger: Logger,
): Promise<number | undefined> {
  try {
    const { entries } = (await admin.describeConfigs([{ type: "topic", name }]))[0]!;
    if (entries.get("cleanup.policy")?.value === "compact") return Infinity;

    const value = entries.get(RETENTION_KEY)?.value;
    return typeof value === "string" ? parseRetentionMs(value) : undefined;
  } catch (error) {
    logger.info(`streams: ${RETENTION_KEY} of topic ${name} was not checked. ${messageOf(error)}`);
    return undefined;
  }
}

function parseRetentionMs(value: string): number {
  return Number(value) < 0 ? Infinity : Number(value);
}
