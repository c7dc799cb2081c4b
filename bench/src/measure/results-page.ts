/** The result of one benchmark run. */
export interface Result {
  readonly name: string;
  /** The command that repeats the run. */
  readonly command: string;
  readonly output: string;
}

/** Returns the results page with the benchmark's section replaced, or appended if it is new. */
export function withResult(page: string, { name, command, output }: Result): string {
  const heading = `## ${name}\n`;
  const section = `${heading}\n\`${command}\`\n\n\`\`\`text\n${output}\n\`\`\`\n`;
  const sections = page.split(/\n(?=## )/);
  const index = sections.findIndex((each) => each.startsWith(heading));
  if (index === -1) sections.push(section);
  else sections[index] = section;
  return sections.join("\n");
}
