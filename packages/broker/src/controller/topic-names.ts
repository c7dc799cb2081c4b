import type { TopicsImage } from "../metadata/topics-image.ts";

type TopicNames = Pick<TopicsImage, "from">;

/**
 * Maximum length of a topic name. It leaves space for the partition suffix within the 255-character
 * limit on a log directory's name.
 */
const TOPIC_NAME_CHARACTERS_MAX = 249;

/** Returns Kafka's error message for an invalid topic name, or undefined for a valid name. */
export function invalidTopicName(name: string): string | undefined {
  if (name === "") return "Topic name is invalid: the empty string is not allowed";
  if (name === "." || name === "..") return `Topic name is invalid: '${name}' is not allowed`;
  if (name.length > TOPIC_NAME_CHARACTERS_MAX) {
    return (
      "Topic name is invalid: the length of " +
      `'${name}' is longer than the max allowed length ${TOPIC_NAME_CHARACTERS_MAX}`
    );
  }
  if (/[^a-zA-Z0-9._-]/.test(name)) {
    return (
      `Topic name is invalid: '${name}' contains one or more characters other than ` +
      "ASCII alphanumerics, '.', '_' and '-'"
    );
  }
  return undefined;
}

/**
 * Returns an existing topic whose name differs only in `.` versus `_`. Kafka's metric names treat
 * the two as the same character.
 */
export function collidingTopic(name: string, topics: TopicNames): string | undefined {
  if (!/[._]/.test(name)) return undefined;
  const parts = name.split(/([._])/).map((part) => (/[._]/.test(part) ? [".", "_"] : [part]));
  return findSpelling(parts, topics);
}

/** Returns an existing topic whose name is the same if case is ignored. */
export function topicIgnoringCase(name: string, topics: TopicNames): string | undefined {
  const parts = Array.from(name, (each) => [...new Set([each.toUpperCase(), each.toLowerCase()])]);
  return findSpelling(parts, topics);
}

/**
 * Returns a topic whose name consists of one spelling of each part. Only prefixes of existing names
 * are extended, so the search visits neither all topics nor all combinations.
 */
function findSpelling(parts: readonly string[][], topics: TopicNames): string | undefined {
  const firstFrom = (prefix: string): string | undefined => {
    const [first] = topics.from(prefix);
    return first?.name;
  };
  let prefixes = [""];
  for (const spellings of parts) {
    prefixes = prefixes
      .flatMap((prefix) => spellings.map((spelling) => prefix + spelling))
      .filter((prefix) => firstFrom(prefix)?.startsWith(prefix));
  }
  return prefixes.find((name) => firstFrom(name) === name);
}
