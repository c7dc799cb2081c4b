/**
 * Keeps a new broker without an authorizer out of a cluster that has one. Each broker authorizes
 * its own clients, so it would give them full access to its replicas. A data directory that has
 * been used is covered by `checkLastAuthorizer`.
 */
import { ConfigError } from "@naru/config";
import { hasAuthorizer, type ControllerSettings } from "../../config/controller-settings.ts";
import type { ParsedBrokerConfig } from "../../config/parse-broker-config.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";

const KEY = "authorizer.class.name";

/** Throws if the cluster has an authorizer, and the broker's settings do not mention one. */
export async function checkNewBrokerAuthorizer(
  { layers, listeners }: ParsedBrokerConfig,
  { acls }: MetadataImage,
  describeController: () => Promise<ControllerSettings | undefined>,
): Promise<void> {
  if (layers.staticConfig.has(KEY)) return;
  // Without ACLs or identities, an authorizer treats clients as it treats this broker.
  const isAnonymous = listeners.listeners.every((each) => each.securityProtocol === "PLAINTEXT");
  if (isAnonymous && acls.size === 0) return;

  // The settings of Apache Kafka's controllers are unknown, so the ACLs decide there.
  const controller = await describeController();
  if (controller === undefined ? acls.size === 0 : !hasAuthorizer(controller)) return;

  const problem =
    "The cluster uses authorization, but this new broker has no authorizer, so every client " +
    "would have full access to its partitions. Start with --secure, or set " +
    `${KEY} and super.users as on the other nodes. To join without authorization, start once ` +
    `with an empty ${KEY}: --set ${KEY}= (in code: config: { "${KEY}": "" }).`;
  throw new ConfigError([{ key: KEY, problem }]);
}
