/** Parses the targets in an `--alert` file. `#` starts a comment at line start or after a space. */
export function alertTargets(text: string): string[] {
  return text
    .split(/[\r\n]/)
    .map((line) => line.replace(/(^|\s)#.*/s, "").trim())
    .filter((line) => line !== "");
}
