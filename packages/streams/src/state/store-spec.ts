import type { Serdes } from "../bytes/codec.ts";

/** The kind of a store, which decides the keys of its changelog. */
export type StoreShape =
  | { readonly kind: "keyValue" | "suppress" }
  | { readonly kind: "session"; readonly retentionMs: number }
  | {
      readonly kind: "window";
      readonly retentionMs: number;
      readonly sizeMs: number;
      readonly retainDuplicates: boolean;
    };

/** A store of a topology; each task has its own part. `key` is the serde without the window. */
export interface StoreSpec extends Serdes {
  readonly name: string;
  readonly shape: StoreShape;
  /** undefined: as `defaultDslStore` says. */
  readonly type: "disk" | "memory" | undefined;
  readonly caching: boolean;
  /** The configuration of its changelog beside Java's defaults; false when it has no changelog. */
  readonly logging: Readonly<Record<string, string>> | false;
  /** Of a join's window stores: their changelogs have the records' headers, since Kafka 4.3. */
  readonly logsHeaders?: true;
}

export function changelogTopic(applicationId: string, { name }: StoreSpec): string {
  return `${applicationId}-${name}-changelog`;
}
