const FOR_EACH = "Replace `for await` over a group's consumer with `forEach`.";

/**
 * The programs of the last release that fail on purpose. A key is the program's name in the output
 * of the `released-programs` suite. Its value is the bold text that starts the program's upgrade
 * step in the changelog. Empty this list after registering a release.
 */
export const expectedBreaks: Readonly<Record<string, string>> = {
  "docs/start/quick-start.md": FOR_EACH,
  "docs/guides/consume.md": FOR_EACH,
  "docs/guides/from-node-rdkafka.md": FOR_EACH,
  "docs/guides/partitioners.md": "Do not expect `roundRobin` to start at partition 0.",
  "docs/guides/tracing-and-metrics.md":
    "Remove these warning codes from filters and `NARU_DISABLE_WARNINGS`:",
  "examples/typed-orders":
    "Do not wait for a particular offset in the output of a streams application.",
};
