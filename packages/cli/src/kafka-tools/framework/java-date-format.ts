type Field = (ms: number, width: number) => string;

function part(
  type: Intl.DateTimeFormatPartTypes,
  options: Intl.DateTimeFormatOptions,
  ms: number,
): string {
  const parts = new Intl.DateTimeFormat("en-US", options).formatToParts(ms);
  return parts.find((each) => each.type === type)?.value ?? "";
}

function numeric(type: Intl.DateTimeFormatPartTypes, hourCycle: "h12" | "h23" = "h23"): Field {
  return (ms, width) =>
    String(Number(part(type, { [type]: "numeric", hourCycle }, ms))).padStart(width, "0");
}

function textField(type: Intl.DateTimeFormatPartTypes): Field {
  return (ms, width) => part(type, { [type]: width > 3 ? "long" : "short" }, ms);
}

/** Returns the local UTC offset, such as `+09:00`. */
function offset(ms: number): string {
  return part("timeZoneName", { timeZoneName: "longOffset" }, ms).replace("GMT", "") || "+00:00";
}

const fields: Readonly<Record<string, Field>> = {
  y: (ms, width) => numeric("year")(ms, width).slice(width === 2 ? -2 : 0),
  M: (ms, width) => (width > 2 ? textField : numeric)("month")(ms, width),
  d: numeric("day"),
  E: textField("weekday"),
  H: numeric("hour"),
  h: numeric("hour", "h12"),
  a: (ms) => part("dayPeriod", { hour: "numeric", hourCycle: "h12" }, ms),
  m: numeric("minute"),
  s: numeric("second"),
  S: (ms, width) => String(ms % 1_000).padStart(width, "0"),
  z: textField("timeZoneName"),
  Z: (ms) => offset(ms).replace(":", ""),
  X(ms, width) {
    if (offset(ms) === "+00:00") return "Z";
    return width > 2
      ? offset(ms)
      : offset(ms)
          .replace(":", "")
          .slice(0, 1 + 2 * width);
  },
};

/** Formats local time with a pattern of Java's SimpleDateFormat. Throws for an unknown letter. */
export function javaDateFormat(pattern: string): (ms: number) => string {
  const format = (ms: number): string =>
    pattern.replaceAll(/'([^']*)'|([a-zA-Z])\2*/g, (run, quoted?: string, letter: string = "") => {
      if (quoted !== undefined) return quoted || "'";
      const field = fields[letter];
      if (field !== undefined) return field(ms, run.length);
      throw new Error(
        `Illegal pattern character '${letter}', expected one of ${Object.keys(fields).join("")}`,
      );
    });
  format(0);
  return format;
}
