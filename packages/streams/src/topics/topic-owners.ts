const SUFFIX = /-(changelog|repartition|subscription-(registration|response)(-\d+)?-topic)$/i;
const GENERATED_OPERATOR = /^(.+?)-(?:COGROUP)?K(?:STREAM|TABLE)-[A-Z-]+-\d{10}/;
const GENERATED_SOURCE_STORE = /-STATE-STORE-\d{10}$/;
const SUBSCRIPTION_STORE = /^(.+)-subscription-store-changelog$/;

/**
 * Returns every application ID that can have an internal topic of this name. Both parts of
 * `<applicationId>-<name>-changelog` can contain hyphens, so there may be several.
 */
export function possibleOwners(topic: string, allTopics: readonly string[]): string[] {
  if (!SUFFIX.test(topic)) return [];

  const owner = GENERATED_OPERATOR.exec(topic)?.[1];
  if (owner !== undefined) return [owner];

  const stem = stemOf(topic, allTopics);
  const storeName = stem.replace(GENERATED_SOURCE_STORE, "");
  const owners = Array.from(storeName.matchAll(/-(?=.)/g), ({ index }) =>
    storeName.slice(0, index),
  );
  if (storeName === stem) return owners;

  // The generated name of a source table's store starts with the name of the source topic.
  const withSource = owners.filter((id) => allTopics.includes(storeName.slice(id.length + 1)));
  return withSource.length > 0 ? withSource : owners;
}

/** Returns a topic's name without the suffix that the library added. */
function stemOf(topic: string, allTopics: readonly string[]): string {
  // An ordinary store can have the same suffix, but only a join also has a registration topic.
  const join = SUBSCRIPTION_STORE.exec(topic)?.[1];
  if (join !== undefined && allTopics.includes(`${join}-subscription-registration-topic`))
    return join;

  return topic.replace(SUFFIX, "");
}
