export { invalidTopicName } from "./controller/topic-names.ts";
export { compilePattern } from "./coordinator/name-pattern.ts";
export type { ConfigEntry } from "@naru/config";
export { parseProperties } from "./deprecated.ts";
export type { Broker } from "./server/broker.ts";
export type { BrokerOptions } from "./server/broker-options.ts";
export {
  METADATA_VERSION,
  metadataVersionName,
  metadataVersions,
} from "./metadata/feature-levels.ts";
export { startController } from "./server/start-controller.ts";
export type { Controller, ControllerOptions } from "./server/start-controller.ts";
export { startBroker } from "./server/start-broker.ts";
export {
  clientOptionsOf,
  clientSettingsOf,
  withSuperuser,
} from "./server/security/test-security.ts";
export type {
  ClientOptions,
  ClientSettings,
  TestAcl,
  TestSecurity,
} from "./server/security/test-security.ts";
