import { shareClients } from "../../clients/third-party/share-clients.suite.ts";
import type { ThirdPartySuite } from "../third-party-suite.ts";
import { runChecks } from "../own-checks.ts";

/** The `share-clients` conformance suite. Its checks are the cases of one test. */
export const shareConsumers: ThirdPartySuite = {
  name: "share-clients",
  title: "Share consumers",
  version: "",
  source: "Maven and PyPI",
  arrangement: { nodeIds: [1], listeners: {} },
  needs: shareClients.needs,
  leftOut: [],
  listTests: async () => [shareClients.name],
  open: (brokers) => ({ run: () => runChecks(shareClients, brokers) }),
};
