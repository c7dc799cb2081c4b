import { AclsImage } from "./acls-image.ts";
import type { BrokersImage } from "./brokers-image.ts";
import { noBrokers } from "./brokers-image.ts";
import { ClientQuotasImage } from "./client-quotas-image.ts";
import { ConfigsImage } from "./configs-image.ts";
import type { FeaturesImage } from "./features-image.ts";
import { noFeatures } from "./features-image.ts";
import type { UnsupportedRecords } from "./unsupported-records.ts";
import { noUnsupportedRecords } from "./unsupported-records.ts";
import { ScramCredentialsImage } from "./scram-credentials-image.ts";
import { TopicsImage } from "./topics-image.ts";

/**
 * The cluster metadata as of one offset of the metadata log. An image is immutable, so it is safe
 * to retain and read at any time.
 */
export interface MetadataImage {
  /** The offset of the last applied record, or -1 if there is none. */
  readonly offset: number;
  /** The controller's epoch when that record was written. */
  readonly epoch: number;
  readonly features: FeaturesImage;
  readonly brokers: BrokersImage;
  readonly topics: TopicsImage;
  readonly configs: ConfigsImage;
  readonly acls: AclsImage;
  readonly clientQuotas: ClientQuotasImage;
  readonly scramCredentials: ScramCredentialsImage;
  /** The first producer id that has not been allocated to a broker. */
  readonly nextProducerId: number;
  readonly preserved: UnsupportedRecords;
}

export const emptyImage: MetadataImage = {
  offset: -1,
  epoch: 0,
  features: noFeatures,
  brokers: noBrokers,
  topics: TopicsImage.none,
  configs: ConfigsImage.none,
  acls: AclsImage.none,
  clientQuotas: ClientQuotasImage.none,
  scramCredentials: ScramCredentialsImage.none,
  nextProducerId: 0,
  preserved: noUnsupportedRecords,
};
