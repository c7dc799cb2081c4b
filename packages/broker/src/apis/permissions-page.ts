import type { ApiBroker } from "./api-broker.ts";
import type { AnyApi } from "./api.ts";
import type { ApiController } from "./controller/api-controller.ts";
import { controllerTable } from "./controller/controller-table.ts";
import type { FetchSessionCache } from "./fetch-session-cache.ts";
import { apiTable } from "./table.ts";

/** `docs/reference/permissions.md`: the ACLs that each API asks for. */
export function permissionsPage(): string {
  // Only the rows are read and no handler runs, so empty objects do for broker and controller.
  const ofBrokers = apiTable({} as ApiBroker, {} as FetchSessionCache);
  const shared = new Set(rowsOf(ofBrokers));
  const ofControllers = rowsOf(controllerTable({} as ApiController)).filter(
    (row) => !shared.has(row),
  );
  const head = "| key | API | needs |\n|---|---|---|";
  return `# Permissions

Written from the needs that each API declares (\`npm run gen\`). They are those of Apache Kafka
4.3.1, and count when \`authorizer.class.name\` is set. An ALLOW of READ, WRITE, DELETE or ALTER
includes DESCRIBE, and one of ALTER_CONFIGS includes DESCRIBE_CONFIGS.

${head}
${[...shared].join("\n")}

## Only on a controller's listener

${head}
${ofControllers.join("\n")}
`;
}

function rowsOf(apis: readonly AnyApi[]): string[] {
  return apis
    .toSorted((a, b) => a.key - b.key)
    .map(({ key, name, needs }) => {
      const texts = needs.map(({ operation, resourceType, note }) => {
        const resource = resourceType.toLowerCase().replace("_", " ");
        return `${operation} ${resource}${note === undefined ? "" : ` (${note})`}`;
      });
      return `| ${key} | ${name} | ${texts.join("; ") || "nothing"} |`;
    });
}
