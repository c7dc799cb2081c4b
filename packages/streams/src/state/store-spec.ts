import type { Serdes } from "../bytes/codec.ts";

/** The kind of a store, which determines the key format of its changelog. */
export type StoreShape =
  | { readonly kind: "keyValue" | "suppress" }
  | { readonly kind: "session"; readonly retentionMs: number }
  | {
      readonly kind: "window";
      readonly retentionMs: number;
      readonly sizeMs: number;
      readonly retainDuplicates: boolean;
    };

/** The definition of a store, instantiated once per task. The `key` serde excludes the window. */
export interface StoreSpec extends Serdes {
  readonly name: string;
  readonly shape: StoreShape;
  /** If undefined, `defaultDslStore` applies. */
  readonly type: "disk" | "memory" | undefined;
  readonly caching: boolean;
  /** Changelog configuration that overrides Java's defaults, or false for no changelog. */
  readonly logging: Readonly<Record<string, string>> | false;
  /** Set for the stores of joins whose changelogs include record headers since Kafka 4.3. */
  readonly logsHeaders?: true;
}

export function changelogTopic(applicationId: string, { name }: Pick<StoreSpec, "name">): string {
  return `${applicationId}-${name}-changelog`;
}
