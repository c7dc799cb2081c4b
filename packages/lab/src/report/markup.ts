/** HTML that is already escaped. */
export interface Markup {
  readonly text: string;
}

type Part = string | number | Markup | undefined | readonly Part[];

/** A template tag that escapes interpolated strings, joins arrays and omits undefined. */
export function markup(strings: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  return { text: strings.map((string, index) => string + render(parts[index])).join("") };
}

function render(part: Part): string {
  if (part === undefined) return "";
  if (typeof part === "number") return String(Number(part.toFixed(2)));
  if (typeof part === "string")
    return part.replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
  return "text" in part ? part.text : part.map(render).join("");
}
