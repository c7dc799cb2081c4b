/** A schema format, as the REST API names it. */
export type SchemaType = "AVRO" | "PROTOBUF" | "JSON";

/** A schema's numeric ID, or its GUID. */
export type SchemaId = number | string;

/** A schema with all the texts that are needed to compile it. */
export interface SchemaSource {
  readonly type: SchemaType;
  readonly text: string;
  /** Direct and indirect references, in dependency order. If a name repeats, the first applies. */
  readonly references: readonly { readonly name: string; readonly text: string }[];
}

/** A schema that the application supplies, with its direct references. */
export interface LocalSchema {
  readonly type: SchemaType;
  readonly text: string;
  readonly imports: readonly (LocalSchema & { readonly name: string; readonly subject: string })[];
}

/** A version of a subject, as the REST API returns it. */
export interface SchemaVersion {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  /** Absent before Confluent Platform 8. */
  readonly guid?: string;
  /** Absent means Avro. */
  readonly schemaType?: SchemaType;
  readonly schema: string;
  readonly references?: readonly {
    readonly name: string;
    readonly subject: string;
    readonly version: number;
  }[];
  readonly ruleSet?: RuleSet | undefined;
}

/** The data contract rules of a schema. */
export type RuleSet = Partial<
  Record<"domainRules" | "encodingRules" | "migrationRules", readonly Rule[]>
>;

export interface Rule {
  readonly name: string;
  /** The executor, such as ENCRYPT or CEL. */
  readonly type: string;
  readonly kind?: "TRANSFORM" | "CONDITION";
  readonly mode?: "WRITE" | "READ" | "WRITEREAD" | "UPGRADE" | "DOWNGRADE" | "UPDOWN";
  readonly disabled?: boolean;
}
