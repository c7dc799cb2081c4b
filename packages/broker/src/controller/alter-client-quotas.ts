/**
 * AlterClientQuotas (KIP-546): quotas for users, client ids and IP addresses. The changes to one
 * entity are atomic. Unchanged values are not written.
 */
import { codeOf, type ApiError } from "@naru/protocol";
import type {
  AlterClientQuotasRequestDraft,
  AlterClientQuotasRequestEntryDataDraft as EntityChange,
  AlterClientQuotasResponse,
} from "@naru/protocol/messages/alter-client-quotas";
import type { QuotaEntity } from "../metadata/client-quotas-image.ts";
import { draftRecord, type MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";

/** The maximum value of each quota type. */
const valuesMax = { int: 2 ** 31 - 1, long: 2 ** 63, double: Number.POSITIVE_INFINITY } as const;
type QuotaType = keyof typeof valuesMax;

const clientQuotas: ReadonlyMap<string, QuotaType> = new Map([
  ["producer_byte_rate", "long"],
  ["consumer_byte_rate", "long"],
  ["request_percentage", "double"],
  ["controller_mutation_rate", "double"],
]);
const addressQuotas: ReadonlyMap<string, QuotaType> = new Map([
  ["connection_creation_rate", "int"],
]);

/** Matches an IP address or a host name. Unlike Kafka, Naru does not check that it resolves. */
const HOST = /^([a-z\d]([\w.-]*[a-z\d])?\.?|[\da-f.]*:[\da-f:.]+(%\w+)?)$/i;

/** Sets and removes quotas. */
export function alterClientQuotas(
  view: ControllerView,
  { entries, validateOnly }: AlterClientQuotasRequestDraft,
): ControllerStep<AlterClientQuotasResponse> {
  const records: MetadataRecordDraft[] = [];
  const outcomes = new Map<string, { readonly entity: QuotaEntity; readonly error: ApiError }>();
  for (const change of entries) {
    const entity = entityOf(change);
    const name = nameOf(entity);
    const isRepeated =
      outcomes.has(name) || new Set(change.ops.map(({ key }) => key)).size < change.ops.length;
    const outcome = isRepeated
      ? invalidRequest(`Ignoring duplicate entity ClientQuotaEntity(entries={${name}})`)
      : changesOf(view, entity, change.ops);

    if ("error" in outcome) {
      outcomes.set(name, { entity, error: outcome });
      continue;
    }
    outcomes.set(name, { entity, error: { error: "NONE", message: null } });
    if (!validateOnly) records.push(...outcome);
  }

  const response = {
    throttleTimeMs: 0,
    entries: [...outcomes.values()].map(({ entity, error: { error, message } }) => ({
      errorCode: codeOf(error),
      errorMessage: message,
      entity: [...entity],
    })),
  };
  return { records, response };
}

/** Normalizes an entity. If it repeats an entity type, the last one wins, as in Kafka. */
function entityOf({ entity }: EntityChange): QuotaEntity {
  const parts = new Map(entity.map(({ entityType, entityName }) => [entityType, entityName]));
  return [...parts]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([entityType, entityName]) => ({ entityType, entityName }));
}

function nameOf(entity: QuotaEntity): string {
  return entity.map(({ entityType, entityName }) => `${entityType}=${entityName}`).join(", ");
}

function invalidRequest(message: string): ApiError {
  return { error: "INVALID_REQUEST", message };
}

function changesOf(
  { image }: ControllerView,
  entity: QuotaEntity,
  changes: EntityChange["ops"],
): ApiError | MetadataRecordDraft[] {
  const invalidEntity = entityProblem(entity);
  if (invalidEntity !== undefined) return invalidRequest(invalidEntity);
  const isAddress = entity[0]?.entityType === "ip";
  const records: MetadataRecordDraft[] = [];
  for (const { key, value, remove } of changes) {
    const before = image.clientQuotas.get(entity, key);
    const problem = remove ? undefined : valueProblem(isAddress, key, value);
    if (problem !== undefined) return invalidRequest(problem);
    if (remove ? before === undefined : Object.is(before, value)) continue;
    const record = { entity, key, value: remove ? 0 : value, remove };
    records.push(draftRecord("ClientQuotaRecord", 0, record));
  }
  return records;
}

function entityProblem(entity: QuotaEntity): string | undefined {
  if (entity.length === 0) return "Invalid empty client quota entity";
  for (const { entityType, entityName } of entity) {
    if (!["user", "client-id", "ip"].includes(entityType)) {
      return `Unhandled client quota entity type: ${entityType}`;
    }
    if (entityName === "") return `Empty ${entityType} not supported`;
  }
  const address = entity.find(({ entityType }) => entityType === "ip");
  if (address === undefined) return undefined;
  if (entity.length > 1) {
    return "Invalid quota entity combination, IP entity shouldnot be combined with User or ClientId";
  }
  const { entityName } = address;
  return entityName === null || HOST.test(entityName)
    ? undefined
    : `${entityName} is not a valid IP or resolvable host.`;
}

function valueProblem(isAddress: boolean, key: string, value: number): string | undefined {
  const type = (isAddress ? addressQuotas : clientQuotas).get(key);
  if (type === undefined) return `Invalid configuration key ${key}`;
  if (value <= 0) return `Quota ${key} must be greater than 0`;
  if (value > valuesMax[type]) {
    return `Proposed value for ${key} is too large for ${type === "int" ? "an INT" : "a LONG"}.`;
  }
  const isFraction = Math.abs(value - Math.round(value)) > 1e-6;
  return type !== "double" && isFraction ? `${key} cannot be a fractional value.` : undefined;
}
