import { compilePattern, type NamePattern } from "../../name-pattern.ts";
import type { TopicsView } from "../topics-view.ts";

export type TopicFilter = (topic: string) => boolean;

/** The topics that a regular expression matches. */
export interface ResolvedPattern {
  /** Sorted. */
  readonly topics: readonly string[];
  /** The metadata version at which the search started. */
  readonly version: number;
  readonly timestampMs: number;
}

/**
 * The work budget of one event-loop iteration, in pattern characters. RE2's cost is proportional to
 * the pattern length, once to compile and once per topic name. For typical patterns, this budget
 * takes a few milliseconds.
 */
const CHARACTERS_PER_ITERATION = 50_000;
/** The minimum cost of a pattern, regardless of its length. */
const CHARACTERS_MIN = 20;

/** Matches a group's patterns against all topics, yielding to the event loop periodically. */
export class PatternSearch {
  readonly #startMs: number;
  readonly #version: number;
  readonly #filter: TopicFilter;
  readonly #names: Iterator<string>;
  /** The patterns that remain to be compiled, in reverse order. */
  readonly #uncompiled: string[];
  readonly #matches: {
    readonly pattern: string;
    /** Undefined for a stored pattern that this version cannot compile. */
    readonly compiled: NamePattern | undefined;
    readonly topics: string[];
  }[] = [];
  /** The cost of matching one topic name against all compiled patterns. */
  #costPerTopic = 0;

  constructor(
    patterns: Iterable<string>,
    topics: TopicsView,
    nowMs: number,
    filter: TopicFilter = () => true,
  ) {
    this.#filter = filter;
    this.#startMs = nowMs;
    this.#version = topics.version;
    this.#names = topics.names()[Symbol.iterator]();
    this.#uncompiled = [...patterns].toReversed();
  }

  /**
   * Runs one iteration's budget of compiling and matching. Returns true when the search is done.
   */
  runIteration(): boolean {
    let budget = CHARACTERS_PER_ITERATION;
    while (budget > 0) {
      const pattern = this.#uncompiled.pop();
      if (pattern !== undefined) {
        budget -= this.#compile(pattern);
        continue;
      }
      budget -= Math.max(this.#costPerTopic, CHARACTERS_MIN);
      const { done, value: name } = this.#names.next();
      if (done === true) return true;
      for (const { compiled, topics } of this.#matches) {
        if (compiled?.matches(name) === true && this.#filter(name)) topics.push(name);
      }
    }
    return false;
  }

  #compile(pattern: string): number {
    const compiled = compilePattern(pattern);
    const isValid = !("problem" in compiled);
    this.#matches.push({ pattern, compiled: isValid ? compiled : undefined, topics: [] });
    const characters = Math.max(pattern.length, CHARACTERS_MIN);
    this.#costPerTopic += characters;
    return characters;
  }

  get results(): ReadonlyMap<string, ResolvedPattern> {
    return new Map(
      this.#matches.map(({ pattern, topics }) => [
        pattern,
        { topics: topics.toSorted(), version: this.#version, timestampMs: this.#startMs },
      ]),
    );
  }
}
