import type { MetadataRecordOf } from "./metadata-record.ts";
import { SortedMap } from "./sorted-map.ts";

type AclRecord = MetadataRecordOf<"AccessControlEntryRecord">;

/** The resource pattern of an ACL. The types are the protocol's numeric codes. */
export interface ResourcePattern {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly patternType: number;
}

/** One ACL. The operation and permission type are the protocol's numeric codes. */
export interface Acl extends ResourcePattern {
  readonly principal: string;
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

/** The ACLs of the cluster (KIP-801), indexed by id and by resource pattern. */
export class AclsImage {
  static readonly none: AclsImage = new AclsImage(
    SortedMap.empty(),
    SortedMap.empty(),
    SortedMap.empty(),
  );

  readonly #byId: SortedMap<string, AclRecord>;
  readonly #byPattern: SortedMap<string, SortedMap<string, Acl>>;
  /** The number of ACLs for each resource name length. */
  readonly #nameLengths: SortedMap<number, number>;

  private constructor(
    byId: SortedMap<string, AclRecord>,
    byPattern: SortedMap<string, SortedMap<string, Acl>>,
    nameLengths: SortedMap<number, number>,
  ) {
    this.#byId = byId;
    this.#byPattern = byPattern;
    this.#nameLengths = nameLengths;
  }

  get size(): number {
    return this.#byId.size;
  }

  /** Returns the records that reproduce this image. */
  records(): Iterable<AclRecord> {
    return this.#byId.values();
  }

  byId(id: string): Acl | undefined {
    return this.#byId.get(id)?.record;
  }

  /** Returns the ACLs with exactly this resource pattern. */
  of(pattern: ResourcePattern): Iterable<Acl> {
    return this.#byPattern.get(patternKey(pattern))?.values() ?? [];
  }

  /** Returns the distinct resource name lengths, ascending. Only these prefixes need a lookup. */
  nameLengths(): Iterable<number> {
    return this.#nameLengths.keys();
  }

  with(record: AclRecord): AclsImage {
    const acl = record.record;
    if (this.#byId.has(acl.id)) return this.without(acl.id).with(record);
    const key = patternKey(acl);
    const others = this.#byPattern.get(key) ?? SortedMap.empty<string, Acl>();
    return new AclsImage(
      this.#byId.set(acl.id, record),
      this.#byPattern.set(key, others.set(acl.id, acl)),
      this.#adjustNameLengths(acl, 1),
    );
  }

  without(id: string): AclsImage {
    const acl = this.byId(id);
    if (acl === undefined) return this;
    const key = patternKey(acl);
    const others = this.#byPattern.get(key)!.delete(id);
    return new AclsImage(
      this.#byId.delete(id),
      others.size === 0 ? this.#byPattern.delete(key) : this.#byPattern.set(key, others),
      this.#adjustNameLengths(acl, -1),
    );
  }

  #adjustNameLengths({ resourceName: { length } }: Acl, change: number): SortedMap<number, number> {
    const count = (this.#nameLengths.get(length) ?? 0) + change;
    return count === 0 ? this.#nameLengths.delete(length) : this.#nameLengths.set(length, count);
  }
}

/** Returns a string key that identifies a resource pattern. */
export function patternKey({ resourceType, patternType, resourceName }: ResourcePattern): string {
  return `${resourceType} ${patternType} ${resourceName}`;
}
