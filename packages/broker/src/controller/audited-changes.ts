import {
  decodeMetadataRecord,
  encodeMetadataRecord,
  type MetadataRecord,
  type MetadataRecordDraft,
} from "@naru/protocol/messages/metadata-records";
import { isSecretBrokerKey } from "../config/describe-configs.ts";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { METADATA_VERSION } from "../metadata/feature-levels.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { MetadataRecordOf } from "../metadata/metadata-record.ts";
import { scramDigests } from "../metadata/scram-credentials-image.ts";
import { namedAcl, nameOfCode } from "../security/acl-codes.ts";
import type { AuditedChange } from "../security/guard.ts";

/** Returns a resource's state in an image, or undefined if the resource does not exist. */
type Describe = (image: MetadataImage) => unknown;
type Subject = readonly [what: string, name: string, describe: Describe];

/** Yields the audit log entries for a list of metadata records. The entries contain no secrets. */
export function* auditedChanges(
  drafts: readonly MetadataRecordDraft[],
  { before, after }: { readonly before: MetadataImage; readonly after: MetadataImage },
): Generator<AuditedChange> {
  const seen = new Set<string>();
  const topicName = (id: string): string =>
    (after.topics.byId(id) ?? before.topics.byId(id))?.name ?? id;
  for (const draft of drafts) {
    const record = decodeMetadataRecord(encodeMetadataRecord(draft));
    const subject = clusterSubject(record, topicName) ?? securitySubject(record);
    if (subject === undefined) continue;
    const [kind, name, describe] = subject;
    if (seen.has(`${kind} ${name}`)) continue;
    seen.add(`${kind} ${name}`);
    yield { what: kind, name, before: describe(before) ?? null, after: describe(after) ?? null };
  }
}

function clusterSubject(
  { type, record }: MetadataRecord,
  topicName: (id: string) => string,
): Subject | undefined {
  switch (type) {
    case "PartitionRecord":
    case "RemoveTopicRecord":
      return [
        "topic",
        topicName(record.topicId),
        ({ topics }) => {
          const topic = topics.byId(record.topicId);
          return topic && { partitions: topic.partitions.size };
        },
      ];
    case "PartitionChangeRecord":
      return [
        "partition",
        `${topicName(record.topicId)}-${record.partitionId}`,
        ({ topics }) => {
          const partition = topics.byId(record.topicId)?.partitions.get(record.partitionId);
          return partition && { leader: partition.leader, replicas: partition.replicas };
        },
      ];
    case "ConfigRecord":
      return configSubject(record);
    case "FeatureLevelRecord":
      return [
        "feature",
        record.name,
        ({ features }) =>
          record.name === METADATA_VERSION
            ? features.metadataVersion
            : features.levels.get(record.name),
      ];
    case "UnregisterBrokerRecord":
      return [
        "broker",
        String(record.brokerId),
        ({ brokers }) => brokers.get(record.brokerId) && "registered",
      ];
    case "UnregisterControllerRecord":
      return [
        "controller",
        String(record.controllerId),
        ({ preserved }) => preserved.controllers.get(record.controllerId) && "registered",
      ];
    default:
      return undefined;
  }
}

function securitySubject({ type, record }: MetadataRecord): Subject | undefined {
  switch (type) {
    case "AccessControlEntryRecord":
    case "RemoveAccessControlEntryRecord":
      return [
        "acl",
        record.id,
        ({ acls }) => {
          const acl = acls.byId(record.id);
          return acl && namedAcl(acl);
        },
      ];
    case "UserScramCredentialRecord":
    case "RemoveUserScramCredentialRecord":
      return [
        "credential",
        record.name,
        ({ scramCredentials }) => {
          const found = scramCredentials.get(record.name, record.mechanism);
          return (
            found && { digest: scramDigests.get(found.mechanism), iterations: found.iterations }
          );
        },
      ];
    case "ClientQuotaRecord": {
      const { entity, key } = record;
      const parts = entity.map((part) => `${part.entityType}=${part.entityName ?? "<default>"}`);
      return [
        "quota",
        `${parts.join(",")} ${key}`,
        ({ clientQuotas }) => clientQuotas.get(entity, key),
      ];
    }
    default:
      return undefined;
  }
}

function configSubject({
  resourceType,
  resourceName,
  name,
}: MetadataRecordOf<"ConfigRecord">["record"]): Subject {
  const isHidden = resourceType === configResourceTypes.BROKER && isSecretBrokerKey(name);
  const describe: Describe = ({ configs }) => {
    const value = configs.of(resourceType, resourceName).get(name);
    return isHidden && value !== undefined ? "[hidden]" : value;
  };
  return [
    "config",
    `${nameOfCode(configResourceTypes, resourceType)}:${resourceName} ${name}`,
    describe,
  ];
}
