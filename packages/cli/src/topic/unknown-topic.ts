/** Returns the error message for a topic that does not exist. */
export function unknownTopicText(name: string): string {
  return `Topic '${name}' does not exist. Run 'naru topic list' to list topics.`;
}
