export {
  /** @deprecated Internal to Naru, and exported by mistake. */
  invalidTopicName,
} from "./controller/topic-names.ts";
export {
  /** @deprecated Internal to Naru, and exported by mistake. */
  compilePattern,
} from "./coordinator/name-pattern.ts";
export type { ConfigEntry } from "@naru/config";
export { parseProperties } from "./deprecated.ts";
export type { Broker } from "./server/broker.ts";
export type { BrokerOptions } from "./server/broker-options.ts";
export {
  /** @deprecated Internal to Naru, and exported by mistake. */
  METADATA_VERSION,
  /** @deprecated Internal to Naru, and exported by mistake. */
  metadataVersionName,
  /** @deprecated Internal to Naru, and exported by mistake. */
  metadataVersions,
} from "./metadata/feature-levels.ts";
export { startController } from "./server/start-controller.ts";
export type { Controller, ControllerOptions } from "./server/start-controller.ts";
export { startBroker } from "./server/start-broker.ts";
export {
  /** @deprecated Internal to Naru, and exported by mistake. */
  clientOptionsOf,
  /** @deprecated Internal to Naru, and exported by mistake. */
  clientSettingsOf,
  /** @deprecated Internal to Naru, and exported by mistake. */
  withSuperuser,
} from "./server/security/test-security.ts";
export type {
  ClientOptions,
  ClientSettings,
  TestAcl,
  TestSecurity,
} from "./server/security/test-security.ts";
