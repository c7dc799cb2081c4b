/** Returns the targets in a file of `--alert`. A comment starts a line or follows whitespace. */
export function alertTargets(text: string): string[] {
  return text
    .split(/[\r\n]/)
    .map((line) => line.replace(/(^|\s)#.*/s, "").trim())
    .filter((line) => line !== "");
}
