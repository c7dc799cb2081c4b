import { isFileInUse, messageOf, type Logger } from "@naru/runtime";

/**
 * Only logs a warning if `work` fails because another program keeps a file open. Use it for work
 * that is repeated later, and on which durability does not depend.
 */
export async function deferIfInUse(logger: Logger, work: void | Promise<unknown>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!isFileInUse(error)) throw error;
    logger.warn(`${messageOf(error)} The operation is postponed.`);
  }
}
