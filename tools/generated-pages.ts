import type { RenderedPage } from "./tidy/fresh-docs.ts";

/** A documentation page that is generated from a table in the code. */
interface GeneratedPage {
  readonly path: string;
  render(): Promise<string>;
}

const errorsPage = () => import("../packages/protocol/src/errors-page.ts");
const configPages = () => import("./config-pages/pages.ts");
const clientOptions = () => import("../packages/client/src/options/options-source.ts");
const streamsOptions = () => import("../packages/streams/src/options/options-source.ts");
const commandLine = () => import("../packages/cli/src/cli-page.ts");
const permissions = () => import("../packages/broker/src/apis/permissions-page.ts");

/** Pages from product code. `npm run gen` writes them, and tidy fails if one is stale. */
export const generatedPages: readonly GeneratedPage[] = [
  {
    path: "docs/reference/cli.md",
    render: async () => (await commandLine()).cliPage(),
  },
  {
    path: "docs/reference/permissions.md",
    render: async () => (await permissions()).permissionsPage(),
  },
  {
    path: "docs/reference/goals.md",
    render: async () => (await import("../packages/lab/src/goals/goal-text.ts")).goalsPage(),
  },
  {
    path: "docs/reference/errors.md",
    render: async () => (await errorsPage()).errorsPage(),
  },
  {
    path: "docs/reference/warnings.md",
    render: async () => (await import("./warnings-page/warnings-page.ts")).warningsPage(),
  },
  {
    path: "docs/reference/error-handling.md",
    render: async () => (await import("./error-handling-page.ts")).errorHandlingPage(),
  },
  {
    path: "packages/client/src/generated/options.ts",
    render: async () => (await clientOptions()).optionsSource(),
  },
  {
    path: "packages/streams/src/generated/options.ts",
    render: async () => (await streamsOptions()).optionsSource(),
  },
  // These come last, because they are rendered from the generated option types.
  ...(
    [
      "broker",
      "topic",
      "group",
      "client",
      "producer",
      "consumer",
      "streams",
      "schema-registry",
    ] as const
  ).map((name) => ({
    path: `docs/reference/configs-${name}.md`,
    render: async () => (await configPages()).configPage(name),
  })),
];

/** Renders every generated page from the current code. */
export async function renderPages(): Promise<RenderedPage[]> {
  return Promise.all(
    generatedPages.map(async (page) => ({ path: page.path, text: await page.render() })),
  );
}
