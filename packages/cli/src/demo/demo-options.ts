import type { CommandDeclaration, OptionsOf } from "../command.ts";

export const demoDeclaration = {
  name: "demo",
  summary: "Run a one-minute tour of Naru on a small shop.",
  details:
    "Shows partitioners, consumer lag, concurrency, retry topics and transactions. Starts an " +
    "in-memory broker and a console on free loopback ports, and connects to no other broker.",
  arguments: [],
  options: [
    {
      name: "exit",
      kind: "switch",
      doc: "Exit after the last step. The exit code is 0 only if every order was shipped once.",
    },
  ],
  examples: [{ line: "naru demo", doc: "Run the tour, and keep the console open until Ctrl-C." }],
} as const satisfies CommandDeclaration;

export type DemoOptions = OptionsOf<typeof demoDeclaration>;
