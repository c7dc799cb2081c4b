import type { MetadataRecordOf } from "./metadata-record.ts";
import { SortedMap } from "./sorted-map.ts";

/** A quota entity, with `user`, `client-id` or `ip` components. A null name means the default. */
export type QuotaEntity = readonly {
  readonly entityType: string;
  readonly entityName: string | null;
}[];

type QuotaRecord = MetadataRecordOf<"ClientQuotaRecord">;

/** All quotas of one entity. */
export interface QuotasOfEntity {
  readonly entity: QuotaEntity;
  readonly values: ReadonlyMap<string, number>;
}

/** Client quotas (KIP-546), stored as the latest record for each entity and key. */
export class ClientQuotasImage {
  static readonly none: ClientQuotasImage = new ClientQuotasImage(SortedMap.empty());

  readonly #records: SortedMap<string, QuotaRecord>;

  private constructor(records: SortedMap<string, QuotaRecord>) {
    this.#records = records;
  }

  get size(): number {
    return this.#records.size;
  }

  /** Returns the quota set on exactly this entity, without falling back to defaults. */
  get(entity: QuotaEntity, key: string): number | undefined {
    return this.#records.get(entityId(entity) + key)?.record.value;
  }

  entities(): QuotasOfEntity[] {
    const found = new Map<string, { entity: QuotaEntity; values: Map<string, number> }>();
    for (const { record } of this.#records.values()) {
      const id = entityId(record.entity);
      const quotas = found.get(id) ?? { entity: record.entity, values: new Map() };
      quotas.values.set(record.key, record.value);
      found.set(id, quotas);
    }
    return [...found.values()];
  }

  /** Returns the records that reproduce this image. */
  records(): Iterable<QuotaRecord> {
    return this.#records.values();
  }

  replay(record: QuotaRecord): ClientQuotasImage {
    const { entity, key, remove } = record.record;
    const id = entityId(entity) + key;
    return new ClientQuotasImage(remove ? this.#records.delete(id) : this.#records.set(id, record));
  }
}

/**
 * Returns a key for an entity that is independent of the order of its components. The trailing zero
 * byte separates it from an appended quota name.
 */
function entityId(entity: QuotaEntity): string {
  const parts = entity.map(({ entityType, entityName }) => [entityType, entityName] as const);
  return `${JSON.stringify(parts.toSorted(([a], [b]) => (a < b ? -1 : 1)))}\0`;
}
