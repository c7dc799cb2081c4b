/** A retry topic and its suffix after the source topic's name, such as `-retry-1000`. */
export interface NamedRetryTopic {
  readonly name: string;
  readonly suffix: string;
}

// Recognizes retry topics by name when the listener's options are unknown:
//
//   orders   orders-retry   orders-retry-0   orders-retry-1000   orders-mail-retry-5000-1
//
// The text before `retry` is configurable. A suffix without `retry` may belong to an unrelated
// topic.
const RETRY_SUFFIX = /^(?:[\W_].*)?retry(?:-(\d+))?(?:-(\d+))?$/is;

/** Returns the retry topics of `source` among `topics`, in the order that a record visits them. */
export function retryTopicsOf(source: string, topics: readonly string[]): NamedRetryTopic[] {
  return topics
    .flatMap((name) => {
      if (!name.startsWith(source)) return [];
      const suffix = name.slice(source.length);
      const numbers = RETRY_SUFFIX.exec(suffix);
      if (numbers === null) return [];
      return [{ name, suffix, delay: Number(numbers[1] ?? -1), index: Number(numbers[2] ?? -1) }];
    })
    .toSorted((a, b) => a.delay - b.delay || a.index - b.index)
    .map(({ name, suffix }) => ({ name, suffix }));
}
