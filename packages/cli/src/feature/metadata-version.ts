import { METADATA_VERSION } from "@naru/broker/tools";
import type { Admin } from "@naru/client";

/** Returns the cluster's finalized metadata.version, or 0 if the cluster does not report one. */
export async function metadataVersionOf(admin: Pick<Admin, "describeFeatures">): Promise<number> {
  const { features } = await admin.describeFeatures();
  return features.find(({ name }) => name === METADATA_VERSION)?.finalizedLevel ?? 0;
}
