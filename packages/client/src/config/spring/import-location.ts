import { invalidProperty, type SpringProperty, type Warn } from "./property-source.ts";

/** A file that `spring.config.import` names. */
export interface ImportLocation {
  /** The path without its extension: a profile-specific variant inserts `-PROFILE` after it. */
  readonly stem: string;
  /** Empty if the format is given as a hint, as in `.env[.properties]`. */
  readonly extension: string;
  readonly format: string;
  readonly isOptional: boolean;
}

/** The files that relative locations start from. Both are undefined without the `path` option. */
interface Origin {
  readonly property: SpringProperty;
  readonly importer: string | undefined;
  /** The main file. Its directory is treated as the classpath root. */
  readonly main: string | undefined;
  readonly warn: Warn;
}

/**
 * Returns the files of one location, lowest precedence first. An unsupported location is an error,
 * or a warning if it is optional: Spring Boot also starts without an optional import.
 */
export function importLocations(location: string, origin: Origin): ImportLocation[] {
  const isOptional = location.startsWith("optional:");
  const unsupported = (problem: string): [] => {
    if (!isOptional) throw invalidProperty(origin.property, problem);
    origin.warn(origin.property, problem);
    return [];
  };

  const [, scheme, rest = ""] = /^(?:optional:)?(?:([a-z][\w*-]+):)?(.*)$/is.exec(location) ?? [];
  if (![undefined, "file", "classpath"].includes(scheme) || rest.includes("*")) {
    // The rest of a URL may contain a password.
    const kind = rest.includes("*") ? "a wildcard" : `a ${scheme}:`;
    return unsupported(
      `cannot import ${kind} location: only files are supported. If it has no Kafka settings, list it in the skipImports option.`,
    );
  }

  const path = pathOf(scheme, rest, origin);
  if (path === undefined) {
    return unsupported(
      `cannot import ${rest}: the directory of the importing file is unknown. Set the path option.`,
    );
  }

  if (path.endsWith("/")) {
    return [".yaml", ".yml", ".properties"].map((format) => {
      return { stem: `${path}application`, extension: format, format, isOptional: true };
    });
  }
  const [, stem, extension = "", hint] =
    /^(.*)(?:(\.(?:ya?ml|properties))|\[(\.(?:ya?ml|properties))\])$/i.exec(path) ?? [];
  if (stem !== undefined) return [{ stem, extension, format: hint ?? extension, isOptional }];
  return unsupported(
    `cannot import ${path}: unknown file extension. Append [.properties] or [.yaml] to the location.`,
  );
}

/** Returns the path of a file in the same directory as another one. */
export function siblingPath(file: string, name: string): string {
  return file.replace(/[^/\\]*$/, "") + name.replace(/^\.?\//, "");
}

/** Returns undefined for a relative location whose base directory is unknown. */
function pathOf(scheme: string | undefined, rest: string, origin: Origin): string | undefined {
  if (scheme === "file") return rest.replace(/^\/\/(?=\/)/, "");
  if (scheme === undefined && /^(?:\/|[a-z]:)/i.test(rest)) return rest;
  const base = scheme === "classpath" ? origin.main : origin.importer;
  return base === undefined ? undefined : siblingPath(base, rest);
}
