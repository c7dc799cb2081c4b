import type { RenderedPage } from "./tidy/fresh-docs.ts";

/** A documentation page that is generated from a table in the code. */
interface GeneratedPage {
  readonly path: string;
  render(): Promise<string>;
}

const errorsPage = () => import("../packages/protocol/src/errors-page.ts");
const configPages = () => import("../packages/broker/src/config/reference-page.ts");
const clientOptions = () => import("../packages/client/src/options/options-source.ts");
const clientPages = () => import("../packages/client/src/options/reference-page.ts");
const streamsTexts = () => import("../packages/streams/src/options/generated-texts.ts");
const registryPage = () => import("../packages/schema-registry/src/client/reference-page.ts");
const commandLine = () => import("../packages/cli/src/cli-page.ts");
const permissions = () => import("../packages/broker/src/apis/permissions-page.ts");
const compatibility = () => import("../packages/broker/src/apis/compatibility-page.ts");
const olderBrokers = () => import("../conformance/src/older-brokers/page.ts");

/** All generated pages. `npm run gen` writes them, and tidy fails if one is stale. */
const generatedPages: readonly GeneratedPage[] = [
  {
    path: "docs/reference/cli.md",
    render: async () => (await commandLine()).cliPage(),
  },
  {
    path: "docs/reference/compatibility.md",
    render: async () =>
      [
        "# Compatibility\n",
        (await olderBrokers()).librariesSection(),
        (await compatibility()).compatibilityPage(),
      ].join("\n"),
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
    path: "docs/reference/error-handling.md",
    render: async () => (await import("./error-handling-page.ts")).errorHandlingPage(),
  },
  {
    path: "packages/client/src/generated/options.ts",
    render: async () => (await clientOptions()).optionsSource(),
  },
  {
    path: "docs/reference/configs-client.md",
    render: async () => (await clientPages()).clientConfigsPage(),
  },
  {
    path: "docs/reference/configs-producer.md",
    render: async () => (await clientPages()).producerConfigsPage(),
  },
  {
    path: "docs/reference/configs-consumer.md",
    render: async () => (await clientPages()).consumerConfigsPage(),
  },
  {
    path: "packages/streams/src/generated/options.ts",
    render: async () => (await streamsTexts()).optionsSource(),
  },
  {
    path: "docs/reference/configs-streams.md",
    render: async () => (await streamsTexts()).streamsConfigsPage(),
  },
  {
    path: "docs/reference/configs-schema-registry.md",
    render: async () => (await registryPage()).registryConfigsPage(),
  },
  {
    path: "docs/reference/configs-broker.md",
    render: async () => (await configPages()).brokerConfigsPage(),
  },
  {
    path: "docs/reference/configs-topic.md",
    render: async () => (await configPages()).topicConfigsPage(),
  },
  {
    path: "docs/reference/configs-group.md",
    render: async () => (await configPages()).groupConfigsPage(),
  },
];

/** Renders every generated page from the current code. */
export async function renderPages(): Promise<RenderedPage[]> {
  return Promise.all(
    generatedPages.map(async (page) => ({ path: page.path, text: await page.render() })),
  );
}
