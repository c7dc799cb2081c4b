import { Logger as NestLogger } from "@nestjs/common";
import type { KafkaOptions } from "@naru/client";

/** Returns a logger that writes to the application's Nest logger. */
export function nestLogger(): NonNullable<KafkaOptions["logger"]> {
  const logger = new NestLogger("Kafka");
  return {
    error: (message) => logger.error(message),
    warn: (message) => logger.warn(message),
    info: (message) => logger.log(message),
    debug: (message) => logger.debug(message),
  };
}
