/** Formatted labels, as `labels` returns them, and a value. An undefined value is omitted. */
export type Sample = readonly [labels: string, value: number | undefined];

/** A Prometheus metric family. Its values are read only if a scrape includes it. */
export interface Family {
  readonly name: string;
  readonly help: string;
  readonly type: "counter" | "gauge" | "untyped";
  readonly read: () => Iterable<Sample> | number | undefined;
}

/** Metric family definitions, keyed by name suffix. */
export type FamilyTable = Readonly<Record<string, readonly [help: string, read: Family["read"]]>>;

const CHUNK_CHARACTERS = 32_768;

/** Creates the families of a table. The suffix of a name determines its type. */
export function families(prefix: string, table: FamilyTable): Family[] {
  return Object.entries(table).map(([suffix, [help, read]]) => {
    const name = prefix + suffix;
    // Prometheus reserves `_count` for histograms, but some of Kafka's gauges end with it.
    const type = name.endsWith("_total")
      ? "counter"
      : name.endsWith("_count")
        ? "untyped"
        : "gauge";
    return { name, help, type, read };
  });
}

/** Formats and escapes labels, without the braces. */
export function labels(values: Readonly<Record<string, string | number>>): string {
  const pairs = Object.entries(values).map(
    ([name, value]) =>
      `${name}="${String(value).replaceAll(/["\\]/g, "\\$&").replaceAll("\n", "\\n")}"`,
  );
  return pairs.join(",");
}

/** Formats families in the Prometheus text format, in small chunks so that callers can yield. */
export function* prometheusText(all: Iterable<Family>): Generator<string> {
  for (const { name, help, type, read } of all) {
    const reading = read();
    const samples: Iterable<Sample> = typeof reading === "object" ? reading : [["", reading]];
    let header = `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`;
    let text = "";
    for (const [labelText, value] of samples) {
      if (value === undefined) continue;
      text += `${header}${name}${labelText === "" ? "" : `{${labelText}}`} ${value}\n`;
      header = "";
      if (text.length < CHUNK_CHARACTERS) continue;
      yield text;
      text = "";
    }
    yield text;
  }
}
