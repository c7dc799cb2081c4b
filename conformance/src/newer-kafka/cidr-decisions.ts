import assert from "node:assert/strict";
import * as path from "node:path";
import { javaArgs, newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { output } from "@naru/harness/processes";
import { seedOfRun } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { AclsImage } from "../../../packages/broker/src/metadata/acls-image.ts";
import { namedAcl } from "../../../packages/broker/src/security/acl-codes.ts";
import { Authorizer } from "../../../packages/broker/src/security/authorizer.ts";
import { hostCases } from "./cidr-cases.ts";

const program = path.join(import.meta.dirname, "../../programs/java/Decisions.java");

/** An ACL that allows WRITE on the topic `orders`. */
export const writeOrders = {
  resourceType: 2,
  resourceName: "orders",
  patternType: 3,
  principal: "User:a",
  host: "*",
  operation: 4,
  permissionType: 3,
};

/** Compares Naru's authorizer with Kafka's StandardAuthorizer. Returns the number of decisions. */
export async function compareCidrDecisions(): Promise<number> {
  const steps = [...decisionSteps()];
  const input = steps.map(({ fields }) => `${fields.join("\t")}\n`).join("");
  const java = javaArgs([program], { logLevel: "ERROR", version: newerKafkaVersion });
  const expected = (await output("java", java, { input, limitMs: 120_000 })).split("\n");
  const different = steps.filter(({ actual }, index) => actual !== expected[index]);
  assert.deepEqual(different.slice(0, 5), []);
  return steps.filter(({ actual }) => actual !== "").length;
}

function* decisionSteps(): Generator<{ host: string; fields: readonly unknown[]; actual: string }> {
  const { principal } = writeOrders;
  const verdict = (isAllowed: boolean): string => (isAllowed ? "ALLOWED" : "DENIED");
  for (const { host, addresses } of hostCases(new SeededRandom(seedOfRun()))) {
    const acl = { ...writeOrders, host };
    const authorizer = new Authorizer({
      superUsers: new Set(),
      allowsWithoutAcl: false,
      onDenial() {},
    });
    const record = { ...acl, id: "1", unknownTaggedFields: [] };
    authorizer.updateAcls(
      AclsImage.none.with({ type: "AccessControlEntryRecord", apiKey: 18, version: 0, record }),
    );
    yield { host, fields: ["begin", false], actual: "" };
    yield { host, fields: ["add", 1, ...Object.values(namedAcl(acl))], actual: "" };
    for (const address of addresses) {
      const access = authorizer.accessOf(principal, { clientHost: address });
      const actual = verdict(access.allows("WRITE", "TOPIC", "orders"));
      yield { host, fields: ["ask", principal, address, "WRITE", "TOPIC", "orders"], actual };
      yield {
        host,
        fields: ["any", principal, address],
        actual: verdict(access.allowsWritingSomeTopic()),
      };
    }
  }
}
