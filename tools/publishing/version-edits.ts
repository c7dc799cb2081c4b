import { dropInPackages } from "../tidy/import-rules.ts";
import { manifestsOf } from "../tidy/manifests.ts";
import type { Tree, TreeFile } from "../tidy/tree.ts";

/** The version and the repository of a release. */
export interface Release {
  readonly version: string;
  /** The repository's web address. If undefined, the current one stays. */
  readonly repositoryUrl?: string | undefined;
}

interface PackageJson {
  version?: string;
  private?: boolean;
  repository?: { type: "git"; url: string; directory?: string };
  dependencies?: Record<string, string>;
  devDependencies?: Record<string, string>;
}

/** The new version of each workspace package, by name. */
type Versions = ReadonlyMap<string, string>;

const VERSION = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)$/;
const REPOSITORY_URL = /^https:\/\/[\w.:-]+(\/[\w.~-]+){2,}$/;
const URL_PLACEHOLDER = "<URL of this repository>";
/** Source files that contain the version as a string literal. */
const VERSION_SOURCES = ["packages/cli/src/version.ts", "packages/connection/src/negotiate.ts"];

/** Returns the files that a release changes, with their new text. Throws if it is invalid. */
export function versionEdits(tree: Tree, release: Release): TreeFile[] {
  const manifests = manifestsOf(tree);
  const oldVersion = manifests[0]!.version;
  const { version } = release;
  checkVersion(version, oldVersion);

  const oldUrl = repositoryUrlOf(tree);
  const url = release.repositoryUrl === undefined ? oldUrl : normalizeUrl(release.repositoryUrl);
  const versions: Versions = new Map(
    manifests.map(({ name, version: current }) => {
      if (!dropInPackages.includes(name)) return [name, version];
      // A drop-in has the version of the package that it replaces, and must change with the client.
      return [name, version === oldVersion ? current : nextMinor(current)];
    }),
  );

  const newText = ({ path, text }: TreeFile): string => {
    const manifest = manifests.find(({ directory }) => path === manifestPath(directory));
    if (manifest !== undefined) {
      const json: PackageJson = JSON.parse(renameTarballs(text, versions));
      setVersions(json, versions.get(manifest.name)!, versions);
      if (url !== undefined && json.private !== true) setRepository(json, url, manifest.directory);
      return stringify(json);
    }
    if (path === "package-lock.json") return newLockFile(tree, text, versions);
    if (VERSION_SOURCES.includes(path)) return text.replace(`"${oldVersion}"`, `"${version}"`);
    if (path === "CHANGELOG.md") return text.replace(/^## Unreleased$/m, `## ${version}`);
    if (!path.endsWith(".md")) return text;

    const page = renameTarballs(text, versions);
    return url === undefined ? page : page.replaceAll(oldUrl ?? URL_PLACEHOLDER, url);
  };

  return tree.flatMap((file) => {
    const text = newText(file);
    return text === file.text ? [] : [{ path: file.path, text }];
  });
}

/** Returns the repository's web address, or undefined if the owner has not set it. */
export function repositoryUrlOf(tree: Tree): string | undefined {
  const { repository }: PackageJson = JSON.parse(
    tree.find(({ path }) => path === "package.json")!.text,
  );
  return repository && normalizeUrl(repository.url);
}

function checkVersion(version: string, current: string): void {
  if (!VERSION.test(version))
    throw new Error(
      `'${version}' is not a version of the form 1.2.3. Prereleases are not supported.`,
    );
  if (version.localeCompare(current, "en", { numeric: true }) < 0)
    throw new Error(`${version} is lower than the current version, ${current}.`);
}

function normalizeUrl(text: string): string {
  const url = text.replace(/^git\+/, "").replace(/(\.git)?\/?$/, "");
  if (REPOSITORY_URL.test(url)) return url;
  throw new Error("The repository URL must have the form https://HOST/OWNER/NAME.");
}

function nextMinor(version: string): string {
  const [major, minor] = version.split(".");
  return `${major}.${Number(minor) + 1}.0`;
}

function manifestPath(directory: string): string {
  return directory === "" ? "package.json" : `${directory}/package.json`;
}

function setVersions(json: PackageJson, version: string, versions: Versions): void {
  json.version = version;
  for (const dependencies of [json.dependencies ?? {}, json.devDependencies ?? {}]) {
    for (const name of Object.keys(dependencies))
      dependencies[name] = versions.get(name) ?? dependencies[name]!;
  }
}

function setRepository(json: PackageJson, url: string, directory: string): void {
  json.repository = { type: "git", url: `git+${url}.git`, ...(directory !== "" && { directory }) };
}

/** Edits only the workspaces' entries, so that no other dependency is resolved again. */
function newLockFile(tree: Tree, text: string, versions: Versions): string {
  const lock: { version: string; packages: Record<string, PackageJson> } = JSON.parse(text);
  lock.version = versions.get("naru")!;
  for (const { directory, name } of manifestsOf(tree)) {
    const entry = lock.packages[directory];
    if (entry !== undefined) setVersions(entry, versions.get(name)!, versions);
  }
  return stringify(lock);
}

/** Updates file names such as `naru-client-1.2.3.tgz`. */
function renameTarballs(text: string, versions: Versions): string {
  return text.replaceAll(/\b(naru(?:-[a-z]+)*)-\d+\.\d+\.\d+\.tgz/g, (tarball, stem: string) => {
    const version = versions.get(stem.replace("naru-", "@naru/"));
    return version === undefined ? tarball : `${stem}-${version}.tgz`;
  });
}

function stringify(json: object): string {
  return `${JSON.stringify(json, undefined, 2)}\n`;
}
