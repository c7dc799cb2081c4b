/** The public names by heading. For example, `flags of naru start` contains `--port`. */
export type Surface = ReadonlyMap<string, readonly string[]>;

export type Section = readonly [heading: string, names: readonly string[]];

/** Formats one line per heading, as `heading: name name`. */
export function formatSurface(surface: Surface): string {
  return Array.from(surface, ([heading, names]) => `${heading}: ${names.join(" ")}\n`).join("");
}

/** Reads the output of `formatSurface`. Lines that start with `#` are comments. */
export function parseSurface(text: string): Surface {
  const lines = text.matchAll(/^([^#\n].*?): (.*)$/gm);
  return new Map(Array.from(lines, ([, heading, names]) => [heading!, names!.split(" ")]));
}

/** Returns the names in `released` that are in none of `others`. */
export function missingFrom(released: Surface, ...others: Surface[]): Surface {
  const sections = Array.from(released, ([heading, names]): Section => {
    const presentNames = new Set(others.flatMap((other) => other.get(heading) ?? []));
    return [heading, names.filter((name) => !presentNames.has(name))];
  });
  return new Map(sections.filter(([, names]) => names.length > 0));
}
