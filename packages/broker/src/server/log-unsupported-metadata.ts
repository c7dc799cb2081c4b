import type { Logger } from "@naru/runtime";
import { unservedFinalizedFeatures } from "../metadata/features-image.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";

/**
 * Logs which parts of the metadata have no effect on this broker: at the start, and when one is
 * new.
 */
export function nameUnserved({ image, featuresChanged }: MetadataDelta, logger: Logger): void {
  const unserved = featuresChanged ? [...unservedFinalizedFeatures(image.features)] : [];
  if (unserved.length > 0) {
    const names = unserved.map(([name, level]) => `${name}=${level}`).join(", ");
    logger.warn(
      `The folder has features that Naru does not serve: ${names}. What belongs to them is kept ` +
        `untouched, and clients are not told of them.`,
    );
  }
}
