/**
 * Loads the property sources of an application, in Spring Boot's order of precedence:
 *
 *   SPRING_APPLICATION_JSON > environment > application-PROFILE.yml > application.yml
 *
 * Within a file a later document wins, and an imported file wins over the document that imports it.
 * The files are walked twice: first without profiles, to determine them, and then with them.
 */
import { ConfigError } from "@naru/config";
import { messageOf } from "@naru/runtime";
import { readWholeFile } from "@naru/runtime/node";
import { checkConditionNames, isActive, profileCondition } from "./activation.ts";
import { importLocations, type ImportLocation } from "./import-location.ts";
import { resolveList } from "./placeholders.ts";
import { activeProfiles, checkProfileSelection } from "./profiles.ts";
import {
  invalidProperty,
  PropertySource,
  type Environment,
  type Sources,
  type SpringProperty,
  type Warn,
} from "./property-source.ts";
import { readDocuments } from "./spring-documents.ts";
import { readYaml } from "./yaml-documents.ts";

/** Stops an import cycle in which the path grows, such as `a.yml` importing `../config/a.yml`. */
const FILES_MAX = 100;
const IMPORT = "spring.config.import";

interface LoadOptions {
  readonly path?: string | undefined;
  readonly env?: Environment | undefined;
  readonly profiles?: readonly string[] | undefined;
  readonly skipImports?: readonly string[] | undefined;
}

interface ConfigFile {
  readonly path: string | undefined;
  readonly documents: Sources;
}

/** Returns the sources that apply, and warnings. Throws a ConfigError if a file cannot be used. */
export function loadSources(
  content: string | Uint8Array,
  options: LoadOptions,
): { readonly sources: Sources; readonly notes: readonly string[] } {
  const main = { path: options.path, documents: readDocuments(content, options.path) };
  checkProfileSelection(main.documents, { isProfileSpecific: false });
  const unconditional = new SourceWalk(options, undefined).sourcesOf(main);
  const profiles = activeProfiles(unconditional, options.profiles ?? []);
  const walk = new SourceWalk(options, profiles);
  const sources = walk.sourcesOf(main);
  const namedProfiles = profiles.filter((profile) => profile !== "default");
  const mayMissFiles =
    options.path === undefined &&
    namedProfiles.length > 0 &&
    !main.documents.some(profileCondition);
  const note = `Profile-specific files such as application-${namedProfiles[0]}.yml were not read. Set the path option to read them.`;
  return { sources, notes: [...walk.notes, ...(mayMissFiles ? [note] : [])] };
}

/** One pass over a file and its imports. Every list is in order of precedence. */
class SourceWalk {
  readonly notes: string[] = [];
  readonly #options: LoadOptions;
  readonly #profiles: readonly string[] | undefined;
  readonly #overrides: Sources;
  readonly #loaded = new Set<string | undefined>();
  readonly #warn: Warn = ({ source }, message) => void this.notes.push(`${source}: ${message}`);

  constructor(options: LoadOptions, profiles: readonly string[] | undefined) {
    this.#options = options;
    this.#profiles = profiles;
    this.#overrides = overridesOf(options, this.#warn);
  }

  sourcesOf(main: ConfigFile): Sources {
    this.#loaded.add(main.path);
    const external = this.#overrides.flatMap((source) =>
      [IMPORT, "spring.config.additional-location"].flatMap((name) =>
        this.#imports(source.findList(name), { importer: "", outer: [] }),
      ),
    );
    const stem = main.path?.replace(/\.(?:ya?ml|properties)$/i, "");
    const locations = (stem === main.path ? [] : [".yaml", ".yml", ".properties"]).map(
      (format) => ({ stem: stem!, extension: format, format, isOptional: true }),
    );
    const mainDocuments = this.#walk(main, []);
    const profileSources = this.#readProfileFiles(locations).flatMap((file) =>
      this.#walk(file, mainDocuments),
    );
    return [...this.#overrides, ...external, ...profileSources, ...mainDocuments];
  }

  /** `outer` has the documents that led to this file, for placeholders. */
  #walk({ path, documents }: ConfigFile, outer: Sources): Sources {
    const { env = {} } = this.#options;
    for (const document of documents) checkConditionNames(document, this.#warn);
    const ordered = documents.toReversed();
    const sources = [
      ...this.#overrides,
      ...ordered.filter((each) => !profileCondition(each)),
      ...outer,
    ];
    const active = ordered.filter((each) =>
      isActive(each, { env, profiles: this.#profiles, sources }),
    );
    return active.flatMap((document) => [
      ...this.#imports(document.findList(IMPORT), { importer: path, outer: [...active, ...outer] }),
      document,
    ]);
  }

  #imports(
    property: SpringProperty | undefined,
    { importer, outer }: { readonly importer: string | undefined; readonly outer: Sources },
  ): Sources {
    if (property === undefined) return [];
    const { path: main, skipImports = [] } = this.#options;
    const isSkipped = (text: string): boolean =>
      skipImports.some((prefix) =>
        [text, text.replace(/^optional:/, "")].some((each) => each.startsWith(prefix)),
      );
    const locations = resolveList(property, [...this.#overrides, ...outer])
      .filter((text) => !isSkipped(text))
      .flatMap((text) => importLocations(text, { property, importer, main, warn: this.#warn }));
    const files = locations.toReversed().flatMap((location) => this.#read(location, property));
    for (const { documents } of files)
      checkProfileSelection(documents, { isProfileSpecific: false });
    return [...this.#readProfileFiles(locations), ...files].flatMap((file) =>
      this.#walk(file, outer),
    );
  }

  #readProfileFiles(locations: readonly ImportLocation[]): ConfigFile[] {
    const files = (this.#profiles ?? [])
      .flatMap((profile) =>
        locations.map((each) => ({ ...each, stem: `${each.stem}-${profile}`, isOptional: true })),
      )
      .toReversed()
      .flatMap((location) => this.#read(location, undefined));
    for (const { documents } of files)
      checkProfileSelection(documents, { isProfileSpecific: true });
    return files;
  }

  /** Returns no file if it is optional and missing, or was imported before. */
  #read(location: ImportLocation, property: SpringProperty | undefined): ConfigFile[] {
    const path = location.stem + location.extension;
    if (this.#loaded.has(path)) return [];
    let bytes: Uint8Array;
    try {
      if (this.#loaded.size > FILES_MAX)
        throw new Error(`more than ${FILES_MAX} files are imported`);
      bytes = readWholeFile(path);
    } catch (cause) {
      if (location.isOptional && (cause as { code?: unknown }).code === "ENOENT") return [];
      const problem = `cannot import ${path}: ${messageOf(cause)}`;
      throw new ConfigError([{ key: IMPORT, source: property?.source ?? path, problem }], {
        cause,
      });
    }
    this.#loaded.add(path);
    return [{ path, documents: readDocuments(bytes, path, location.format) }];
  }
}

function overridesOf({ env = {}, path }: LoadOptions, warn: Warn): Sources {
  const environment = PropertySource.ofEnvironment(env);
  for (const name of ["spring.config.location", "spring.config.name"]) {
    const property = environment.findList(name);
    if (property === undefined || ["", path, `file:${path}`].includes(property.value)) continue;
    const problem =
      "this variable makes Spring Boot read other files. Pass that file to fromSpring, and omit the variable from env.";
    // Without a path, the caller may already be passing the content of that file, so only warn.
    if (path === undefined) warn(property, problem);
    else throw invalidProperty(property, problem);
  }
  const json = environment.find("spring.application.json");
  return [...(json === undefined ? [] : readYaml(json.value, json.name)), environment];
}
