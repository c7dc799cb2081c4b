import type { DigestName } from "@naru/runtime";
import type { MetadataRecordOf } from "./metadata-record.ts";
import { SortedMap } from "./sorted-map.ts";

/** SCRAM's mechanisms, as records and requests number them, with their digests. */
export const scramDigests: ReadonlyMap<number, DigestName> = new Map([
  [1, "sha256"],
  [2, "sha512"],
]);

type ScramRecord = MetadataRecordOf<"UserScramCredentialRecord">;
export type ScramCredential = ScramRecord["record"];

/** The SCRAM credentials of users: the newest record of each user and mechanism. */
export class ScramCredentialsImage {
  static readonly none: ScramCredentialsImage = new ScramCredentialsImage(SortedMap.empty());

  readonly #records: SortedMap<string, ScramRecord>;

  private constructor(records: SortedMap<string, ScramRecord>) {
    this.#records = records;
  }

  get size(): number {
    return this.#records.size;
  }

  has(user: string, mechanism: number): boolean {
    return this.#records.has(credentialId(user, mechanism));
  }

  get(user: string, mechanism: number): ScramCredential | undefined {
    return this.#records.get(credentialId(user, mechanism))?.record;
  }

  /** An empty list when the user has none. */
  of(user: string): ScramCredential[] {
    return [...scramDigests.keys()].flatMap((mechanism) => this.get(user, mechanism) ?? []);
  }

  /** The users that have a credential, in the order of their names. */
  users(): Set<string> {
    return new Set([...this.#records.values()].map(({ record }) => record.name));
  }

  /** The records that make this image. */
  records(): Iterable<ScramRecord> {
    return this.#records.values();
  }

  with(record: ScramRecord): ScramCredentialsImage {
    const { name, mechanism } = record.record;
    return new ScramCredentialsImage(this.#records.set(credentialId(name, mechanism), record));
  }

  without({ name, mechanism }: { name: string; mechanism: number }): ScramCredentialsImage {
    return new ScramCredentialsImage(this.#records.delete(credentialId(name, mechanism)));
  }
}

function credentialId(user: string, mechanism: number): string {
  return `${user}\0${mechanism}`;
}
