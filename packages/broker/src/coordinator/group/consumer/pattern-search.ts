import { compilePattern, type NamePattern } from "../../name-pattern.ts";
import type { TopicsView } from "../topics-view.ts";

export type TopicFilter = (topic: string) => boolean;

/** The topics that a regular expression matches. */
export interface ResolvedPattern {
  /** Sorted. */
  readonly topics: readonly string[];
  /** The version of the metadata that was searched. */
  readonly version: number;
  readonly timestampMs: number;
}

/**
 * How much one turn of the event loop does, counted in characters of patterns: RE2 takes time by
 * the length of a pattern, once to compile it and again for each name. For common patterns this is
 * a few milliseconds.
 */
const CHARACTERS_A_TURN = 50_000;
/** The least that a pattern counts, however short it is. */
const CHARACTERS_AT_LEAST = 20;

/** Finds the topics that match the patterns of a group, in several turns of the event loop. */
export class PatternSearch {
  readonly #startMs: number;
  readonly #version: number;
  readonly #filter: TopicFilter;
  readonly #names: Iterator<string>;
  /** Patterns that are not compiled yet, the next one last. */
  readonly #unread: string[];
  readonly #found: {
    readonly pattern: string;
    /** undefined for a pattern that an older version accepted and this one does not. */
    readonly compiled: NamePattern | undefined;
    readonly topics: string[];
  }[] = [];
  /** What matching one name costs. */
  #characters = 0;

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
    this.#unread = [...patterns].toReversed();
  }

  /** Compiles patterns, then matches topics. Returns true when it has matched the last topic. */
  runTurn(): boolean {
    let left = CHARACTERS_A_TURN;
    while (left > 0) {
      const pattern = this.#unread.pop();
      if (pattern !== undefined) {
        left -= this.#read(pattern);
        continue;
      }
      left -= Math.max(this.#characters, CHARACTERS_AT_LEAST);
      const { done, value: name } = this.#names.next();
      if (done === true) return true;
      for (const { compiled, topics } of this.#found) {
        if (compiled?.matches(name) === true && this.#filter(name)) topics.push(name);
      }
    }
    return false;
  }

  #read(pattern: string): number {
    const compiled = compilePattern(pattern);
    const isOne = !("problem" in compiled);
    this.#found.push({ pattern, compiled: isOne ? compiled : undefined, topics: [] });
    const characters = Math.max(pattern.length, CHARACTERS_AT_LEAST);
    this.#characters += characters;
    return characters;
  }

  get results(): ReadonlyMap<string, ResolvedPattern> {
    return new Map(
      this.#found.map(({ pattern, topics }) => [
        pattern,
        { topics: topics.toSorted(), version: this.#version, timestampMs: this.#startMs },
      ]),
    );
  }
}
