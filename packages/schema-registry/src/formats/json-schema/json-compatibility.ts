// Decides whether a reader schema accepts every document that a writer schema accepts.
//
// A schema is split into a conjunction of its own constraints, its $ref and its combinators. The
// parts are compared keyword by keyword, so an equivalent rewrite can fail. Four changes are
// accepted although they can reject old documents: a new required property that has a default, a
// new or wider oneOf branch that overlaps another, a property pattern that overlaps another, and
// moving a declaration between conditional branches under an `unevaluated` keyword.
import { Comparison, problem, type Problems } from "../comparison.ts";
import type { Json, JsonObject } from "../exact-json.ts";
import { withEvaluatedMembers } from "./evaluated-members.ts";
import { constraintKeywords } from "./keywords.ts";
import { arrayProblems, conditionProblems, objectProblems } from "./structure-rules.ts";
import { typeProblems, typesOf, valueProblems } from "./value-rules.ts";

type Combination = {
  readonly kind: "allOf" | "anyOf" | "oneOf";
  readonly parts: () => readonly Shape[];
};
type Shape = Combination | { readonly kind: "plain"; readonly schema: JsonObject };

const ANY_SHAPE: Shape = { kind: "plain", schema: new Map() };
const NEVER_SHAPE: Shape = { kind: "anyOf", parts: () => [] };

/** Compares JSON Schemas whose `$ref` keywords are resolved in `targets`. */
export class JsonCompatibility {
  readonly #targets: ReadonlyMap<JsonObject, Json>;
  readonly #isLenient: boolean;
  readonly #shapes = new Map<Json, Shape>([
    [true, ANY_SHAPE],
    [false, NEVER_SHAPE],
  ]);
  readonly #comparison = new Comparison<Shape>((reader, writer) =>
    this.#compareCombined(reader, writer),
  );

  constructor(options: { targets: ReadonlyMap<JsonObject, Json>; isLenient: boolean }) {
    this.#targets = options.targets;
    this.#isLenient = options.isLenient;
  }

  problems(reader: Json, writer: Json): Problems {
    return this.#compare(this.#shapeOf(reader), this.#shapeOf(writer));
  }

  #compare(reader: Shape, writer: Shape): Problems {
    return reader === ANY_SHAPE || writer === NEVER_SHAPE
      ? []
      : this.#comparison.compare(reader, writer);
  }

  #shapeOf(schema: Json): Shape {
    const shape = this.#shapes.get(schema) ?? this.#split(schema as JsonObject);
    this.#shapes.set(schema, shape);
    return shape;
  }

  #split(schema: JsonObject): Shape {
    const combine = (kind: Combination["kind"], schemas: Json[]): Shape => ({
      kind,
      parts: () => schemas.map((each) => this.#shapeOf(each)),
    });
    const parts = (["allOf", "anyOf", "oneOf"] as const)
      .filter((kind) => schema.has(kind))
      .map((kind) => combine(kind, schema.get(kind) as Json[]));
    if (this.#targets.has(schema)) parts.push(combine("allOf", [this.#targets.get(schema)!]));
    if ([...schema.keys()].some((key) => Object.hasOwn(constraintKeywords, key)))
      parts.unshift({ kind: "plain", schema: withEvaluatedMembers(schema, this.#targets) });
    return parts.length > 1 ? { kind: "allOf", parts: () => parts } : (parts[0] ?? ANY_SHAPE);
  }

  #compareCombined(reader: Shape, writer: Shape): Problems {
    if (reader.kind === "allOf")
      return reader.parts().flatMap((part) => this.#compare(part, writer));
    if (writer.kind === "allOf") return this.#compareConjunction(reader, writer);
    if (reader.kind === "plain") {
      if (writer.kind === "plain") return this.#compareSimple(reader.schema, writer.schema);
      return writer.parts().flatMap((part) => this.#compare(reader, part));
    }
    if (writer.kind !== "plain") return this.#compareUnions(reader, writer);
    const unsplitProblems = this.#matchAnyBranch(reader, writer);
    const types = typesOf(writer.schema);
    if (unsplitProblems.length === 0 || types.length < 2) return unsplitProblems;
    const isCovered = types.every(
      (type) =>
        this.#matchAnyBranch(reader, {
          kind: "plain",
          schema: new Map(writer.schema).set("type", type),
        }).length === 0,
    );
    return isCovered ? [] : unsplitProblems;
  }

  /** The writer satisfies all of its parts, so the reader needs to accept only one. */
  #compareConjunction(reader: Shape, writer: Combination): Problems {
    const parts = writer.parts();
    const problems =
      closestMatchProblems(parts, (part) => this.#compare(reader, part)) ??
      this.#compare(reader, ANY_SHAPE);
    if (problems.length === 0 || reader.kind === "plain" || parts.length < 2) return problems;
    return this.#matchAnyBranch(reader, writer).length === 0 ? [] : problems;
  }

  #matchAnyBranch(reader: Combination, writer: Shape): Problems {
    return (
      closestMatchProblems(reader.parts(), (part) => this.#compare(part, writer)) ??
      problem(
        "SCHEMA_NARROWED",
        "The reader allows no value here, but the writer does. Keep the writer's schema.",
      )
    );
  }

  #compareUnions(reader: Combination, writer: Combination): Problems {
    const [readerParts, writerParts] = [reader.parts(), writer.parts()];
    if (
      readerParts.some((part) => part.kind !== "plain" && this.#compare(part, writer).length === 0)
    )
      return [];
    if (
      reader.kind === "oneOf" &&
      writer.kind === "anyOf" &&
      readerParts.length > 1 &&
      writerParts.length > 1
    )
      return problem(
        "COMBINED_TYPE_CHANGED",
        "The reader's oneOf rejects values that match several branches. Keep anyOf.",
      );
    // Most branches keep their position, and trying that first avoids a quadratic search.
    return writerParts.flatMap((part, index) =>
      this.#compare(readerParts[index] ?? NEVER_SHAPE, part).length === 0
        ? []
        : this.#compare(reader, part),
    );
  }

  #compareSimple(reader: JsonObject, writer: JsonObject): Problems {
    const mismatch = typeProblems(reader, writer);
    if (mismatch.length > 0) return mismatch;
    const pair = {
      reader,
      writer,
      isLenient: this.#isLenient,
      compare: this.problems.bind(this),
    };
    const types = typesOf(writer);
    return [
      ...valueProblems(reader, writer),
      ...(types.includes("object") ? objectProblems(pair) : []),
      ...(types.includes("array") ? arrayProblems(pair) : []),
      ...conditionProblems(pair),
    ];
  }
}

/** Returns no problems if one candidate has none, or else those of the most similar candidate. */
function closestMatchProblems(
  candidates: readonly Shape[],
  problemsOf: (candidate: Shape) => Problems,
): Problems | undefined {
  const distance = (problems: Problems): number =>
    problems[0]!.kind === "TYPE_CHANGED" && problems[0]!.path === "" ? Infinity : problems.length;
  let best: Problems | undefined;
  for (const candidate of candidates) {
    const problems = problemsOf(candidate);
    if (problems.length === 0) return problems;
    if (best === undefined || distance(problems) < distance(best)) best = problems;
  }
  return best;
}
