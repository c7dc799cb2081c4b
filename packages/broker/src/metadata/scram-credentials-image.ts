import type { DigestName } from "@naru/runtime";
import type { MetadataRecordOf } from "./metadata-record.ts";
import { SortedMap } from "./sorted-map.ts";

/** The digest of each SCRAM mechanism, by its id in records and requests. */
export const scramDigests: ReadonlyMap<number, DigestName> = new Map([
  [1, "sha256"],
  [2, "sha512"],
]);

type ScramRecord = MetadataRecordOf<"UserScramCredentialRecord">;
export type ScramCredential = ScramRecord["record"];

/** SCRAM credentials, stored as the latest record for each user and mechanism. */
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

  /** Returns a user's credentials for all mechanisms. */
  of(user: string): ScramCredential[] {
    return [...scramDigests.keys()].flatMap((mechanism) => this.get(user, mechanism) ?? []);
  }

  /** Returns the users that have a credential, sorted by name. */
  users(): Set<string> {
    return new Set([...this.#records.values()].map(({ record }) => record.name));
  }

  /** Returns the records that reproduce this image. */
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
