/** HTML that is safe to insert as it is. */
export interface Markup {
  readonly text: string;
}

type Part = string | number | Markup | undefined | readonly Part[];

/** A template that escapes every text in it; lists are joined, and undefined is left out. */
export function markup(strings: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  return { text: strings.map((string, index) => string + render(parts[index])).join("") };
}

function render(part: Part): string {
  if (part === undefined) return "";
  if (typeof part === "number") return String(Number(part.toFixed(2)));
  if (typeof part === "string")
    return part.replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return "text" in part ? part.text : part.map(render).join("");
}
