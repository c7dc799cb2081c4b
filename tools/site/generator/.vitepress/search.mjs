// VitePress sends these functions to the browser as source text, so they can use no other variable.

/** Splits text into words. A dotted key is also joined, so that "linger.ms" finds `lingerMs`. */
function splitWords(text) {
  const keys = text.match(/\b[a-z]+(\.[a-z]+)+\b/g) ?? [];
  return [...text.split(/[\s\p{P}]+/u), ...keys.map((key) => key.replaceAll(".", ""))];
}

/** Normalizes a word of a page or a query. Returns null for a word that carries no meaning. */
function normalizeWord(word) {
  const articlesAndPronouns = /^(a|an|the|i|my|we|you|your|it|its|this|that)$/i;
  const questionWords = /^(how|what|why|when|where|which|do|does|can|should|is|are|be)$/i;
  const connectives = /^(to|of|in|on|for|with|and|or|as|by)$/i;
  if ([articlesAndPronouns, questionWords, connectives].some((list) => list.test(word)))
    return null;

  // Reduces "retries", "retried" and "retrying" to "retry", and "committed" to "commit".
  const stem = word
    .toLowerCase()
    .replace(/(?<=..)ie[sd]$/, "y")
    .replace(/(?<=..[^su])s$/, "")
    .replace(/(?<=...)(ing|ed|e)$/, "")
    .replace(/(?<=..)([gnpt])\1$/, "$1");

  // Kafka's term is "record", but many users search for "message".
  return stem === "messag" ? ["messag", "record"] : stem;
}

/** Ranks task pages above the rest of the manual, and the manual above other pages. */
function pageWeight(url) {
  if (/\/docs\/(start|guides|operating|troubleshooting)/.test(url)) return 3;
  return /\/docs\/(?!decisions|internals)/.test(url) ? 2 : 1;
}

export const miniSearch = {
  options: { tokenize: splitWords, processTerm: normalizeWord },
  searchOptions: {
    boostDocument: pageWeight,
    // A short word is one edit away from too many others.
    fuzzy: (term) => term.length > 4 && 0.2,
  },
};
