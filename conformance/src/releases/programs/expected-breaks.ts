/**
 * The programs of the last release that fail on purpose. A key is the program's name in the output
 * of the `released-programs` suite. Its value is the bold text that starts the program's upgrade
 * step in the changelog. Empty this list after registering a release.
 */
export const expectedBreaks: Readonly<Record<string, string>> = {};
