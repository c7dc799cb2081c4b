import * as path from "node:path";
import { RunningProcess } from "@naru/harness/processes";
import { librariesOf, springKafkaFolder } from "./spring-kafka.ts";

/** Spring as both sides of a conversation. */
export interface SpringSide extends AsyncDisposable {
  /** Asks the topic to-naru; one question after the other. */
  ask(question: string): Promise<string>;
}

/** Answers the requests of the topic to-spring, and asks. */
export function startSpring(bootstrap: string): SpringSide {
  const program = path.join(springKafkaFolder, "RequestAndReply.java");
  const words = ["-XX:TieredStopAtLevel=1", "-cp", path.join(librariesOf(4), "*"), program];
  const java = new RunningProcess("java", [...words, bootstrap]);
  let count = 0;
  return {
    ask(question) {
      java.write(`${question}\n`);
      count += 1;
      return java.line(count - 1);
    },
    async [Symbol.asyncDispose]() {
      java.endInput();
      await java.exited;
    },
  };
}
