import { compatibilityPage } from "../../../packages/broker/src/apis/compatibility-page.ts";
import { NEWEST, OLDEST, releases } from "./releases.ts";
import { scenarios } from "./scenarios.ts";

export const PAGE = "docs/reference/compatibility.md";

/** Generates the page from the libraries' scenarios and the broker's API table. */
export function renderPage(): string {
  return ["# Compatibility\n", librariesSection(), compatibilityPage()].join("\n");
}

function librariesSection(): string {
  return `## Features by broker version

The libraries and the CLI support Apache Kafka ${OLDEST} and later, also during a rolling upgrade.
Use a feature only when every broker has its version.
On an older broker, the feature fails with an error that names the version:

\`\`\`text
broker-1:9092: groupInstanceId requires Apache Kafka 2.3 or later (JoinGroup version 5). ...
\`\`\`

| Minimum version | Component | Features |
|---|---|---|
${releases.flatMap((release) => rowsOf(release)).join("\n")}

Older brokers also provide fewer protections:

- **Before 2.3**, a streams instance is not a static member. After a crash, its tasks wait for the
  session timeout.
- **Before 2.4**, leader epochs are unreliable. A consumer detects log truncation only if its offset
  is out of range.
- **Before 2.5**, a consumer that fetches committed offsets does not wait for pending transactional
  commits, as in Java.
- **Before 2.8**, topics have no IDs, so clients cannot reliably detect a recreated topic. A streams
  instance may therefore keep its local state after the changelog topic was recreated.
  When topics gain IDs, streams restore their stores from the changelogs once.

## Tested brokers

Each feature in the table has a test, which also checks the error on older versions. These tests use
plaintext listeners.

| Broker | Real or imitated | Runs |
|---|---|---|
| Apache Kafka 2.8.2 | Real: two brokers with ZooKeeper | In CI |
| Apache Kafka 2.1.1 and 2.6.3 | Real: two brokers with ZooKeeper | With \`--all\` |
| Apache Kafka 3.9.1 | Real: one node in KRaft mode | With \`--all\` |
| kfake, the fake broker of franz-go | The real program: three brokers | With \`--all\` |
| Each release from ${OLDEST} to ${NEWEST} | Imitated: two Naru brokers | A sample in CI |
| Mixed releases, rolling upgrades and a rollback | Imitated: two Naru brokers | A sample in CI |

\`\`\`sh
npm run conformance -- --suite imitated-releases --suite older-brokers --all
\`\`\`

An imitated broker accepts only the API versions in that release's \`kafka-clients\` jar, and hides
newer feature levels and topic IDs. It does not reproduce the release's bugs or validation rules.
kfake does not perform reassignments, so those two tests are excluded for it.
The [report card](report-card.md) has the client's results on real Apache Kafka 4.x brokers.

Redpanda, Amazon MSK, Confluent Cloud and Azure Event Hubs are not tested. Two reported Event Hubs
behaviours are imitated: a connection reset on ApiVersions version 4, and responses to \`acks=0\`.
`;
}

function rowsOf(release: string): string[] {
  return Object.entries(scenarios).flatMap(([component, all]) => {
    const features = all.filter(({ since }) => since === release).map(({ feature }) => feature);
    return features.length === 0 ? [] : [`| ${release} | ${component} | ${features.join("; ")} |`];
  });
}
