import type { Logger } from "@naru/runtime";
import { unservedFinalizedFeatures } from "../metadata/features-image.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";

/** Logs the features in the metadata that Naru does not support, at startup and on a change. */
export function logUnsupportedMetadata(
  { image, featuresChanged }: MetadataDelta,
  logger: Logger,
): void {
  const unserved = featuresChanged ? [...unservedFinalizedFeatures(image.features)] : [];
  if (unserved.length > 0) {
    const names = unserved.map(([name, level]) => `${name}=${level}`).join(", ");
    logger.warn(
      `The cluster metadata has features that Naru does not support: ${names}. Their data is ` +
        "preserved, and they are not advertised to clients.",
    );
  }
}
