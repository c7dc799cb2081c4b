import * as fs from "node:fs";
import * as path from "node:path";
import { pathToFileURL } from "node:url";
import type { RenderedPage } from "../tidy/fresh-docs.ts";
import { acceptedKeys } from "./accepted-keys.ts";
import { ts, type Api, type TypeScript } from "./entry-points.ts";
import type { Section, Surface } from "./surface-list.ts";

/** Collects the public names of the source tree at `root`. */
export async function surfaceOf(root: string, api: Api): Promise<Surface> {
  const { renderPages } = await load<{ renderPages: () => Promise<RenderedPage[]> }>(
    root,
    "tools/generated-pages.ts",
  );
  const sections: Section[] = [
    ...exportSections(api),
    ...(await renderPages()).flatMap((page) => [...flagSections(page), ...keySections(page)]),
    ["commands in bin", fs.readdirSync(path.join(root, "bin"))],
    ["HTTP routes", await routesOf(root)],
    ["metrics", metricsOf(root)],
  ];
  return new Map(
    sections
      .filter(([, names]) => names.length > 0)
      .map(([heading, names]) => [heading, [...new Set(names)].toSorted()]),
  );
}

/** Members include methods, options, and the names of the client and streams metrics. */
function* exportSections(api: Api): Iterable<Section> {
  for (const entry of api.entries) {
    const exports = api.exportsOf(entry);
    const types = exports.filter(({ symbol }) => symbol.flags & ts.SymbolFlags.Type);
    yield [
      `values of ${entry.specifier}`,
      exports.filter(({ isValue }) => isValue).map(({ name }) => name),
    ];
    yield [`types of ${entry.specifier}`, types.map(({ name }) => name)];
    // Skips members of wildcard exports, which are generated messages or re-exports.
    if (entry.isFromPattern) continue;
    for (const { name, symbol } of types) {
      yield [`members of ${entry.specifier} ${name}`, membersOf(api, symbol)];
    }
  }
}

function membersOf({ checker }: Api, symbol: TypeScript.Symbol): string[] {
  return checker
    .getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol))
    .filter(({ name, declarations: [first] = [] }) => {
      if (/^(#|__[@#])/.test(name)) return false;
      return first === undefined || !first.getSourceFile().fileName.includes("/node_modules/");
    })
    .map(({ name }) => name);
}

/** Extracts flags from the CLI reference page, which is generated from the parser's tables. */
function flagSections({ path: file, text }: RenderedPage): Section[] {
  if (!file.endsWith("/cli.md")) return [];
  const commands = text
    .split(/^## /m)
    .slice(1)
    .map((section): Section => {
      let subcommand = "";
      const rows = section.matchAll(/^\| (?:\| )?`([\w-]+)/gm);
      const names = Array.from(rows, ([, name = ""]) => {
        if (name.startsWith("-")) return subcommand + name;
        subcommand = `${name}/`;
        return name;
      });
      return [section.slice(0, section.indexOf("\n")), names];
    });
  return [
    ["commands", commands.map(([command]) => command.replaceAll(" ", "/"))],
    ...commands.map(([command, names]): Section => [`flags of ${command}`, names]),
  ];
}

function keySections({ path: file, text }: RenderedPage): Section[] {
  const table = /configs-(\w+)\.md$/.exec(file)?.[1];
  if (table === undefined) return [];
  return [[`${table} configuration keys`, acceptedKeys(text)]];
}

/** The files that register routes. */
const servers = [
  "packages/monitor/src/node/monitor-server.ts",
  "packages/console/src/start-console.ts",
];

/** Returns the routes that each server registers directly, and those of its mounted routers. */
async function routesOf(root: string): Promise<string[]> {
  const routes: string[] = [];
  for (const server of servers.filter((file) => fs.existsSync(path.join(root, file)))) {
    const text = fs.readFileSync(path.join(root, server), "utf8");
    for (const [, method, route] of text.matchAll(/\.(get|post|put|delete)\(\s*"(\/[^"]*)"/g)) {
      routes.push(`${method!.toUpperCase()}:${route}`);
    }
    for (const [, prefix = "", name] of text.matchAll(/\.route\(\s*"([^"]*)",\s*(\w+)Routes\(/g)) {
      const module = await load<Record<string, CreateRouter>>(
        root,
        `${path.dirname(server)}/${name}-routes.ts`,
      );
      // No request is handled, so the routers need no real monitor.
      const router = module[`${name}Routes`]!({ settings: {} }, {});
      const handlers = router.routes.filter(({ method }) => method !== "ALL");
      routes.push(
        ...handlers.map((each) => `${each.method}:${path.posix.join(prefix, each.path)}`),
      );
    }
  }
  return routes;
}

type CreateRouter = (...parts: object[]) => { routes: { method: string; path: string }[] };

/** Returns the names of the monitor's metrics and the listener's OpenTelemetry instruments. */
function metricsOf(root: string): string[] {
  const textOf = (pattern: string): string =>
    fs
      .globSync(pattern, { cwd: root })
      .filter((file) => !/\.(test|fixture)\.ts$/.test(file))
      .map((file) => fs.readFileSync(path.join(root, file), "utf8"))
      .join("\n");
  return [
    ...captures(
      textOf("packages/monitor/src/exporters/*.ts"),
      /\b((?:kafka|naru)[._][\w.]+)"?: \[/g,
    ),
    ...captures(textOf("packages/listener/src/telemetry/*.ts"), /meter\.create\w+\(\s*"([^"]+)"/g),
  ];
}

function captures(text: string, pattern: RegExp): string[] {
  return Array.from(text.matchAll(pattern), ([, name]) => name!);
}

function load<Module>(root: string, file: string): Promise<Module> {
  return import(pathToFileURL(path.join(root, file)).href) as Promise<Module>;
}
