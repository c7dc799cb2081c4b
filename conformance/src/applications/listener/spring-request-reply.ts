import * as path from "node:path";
import { RunningProcess } from "@naru/harness/processes";
import { librariesOf, springKafkaDirectory } from "./spring-kafka.ts";

/** A Spring application that both sends requests and replies to them. */
export interface SpringPeer extends AsyncDisposable {
  /** Sends a request to the topic to-naru. Requests are processed sequentially. */
  sendRequest(request: string): Promise<string>;
}

/**
 * Starts a Spring application that replies on the topic to-spring and sends requests to to-naru.
 */
export function startSpring(bootstrap: string): SpringPeer {
  const program = path.join(springKafkaDirectory, "RequestAndReply.java");
  const args = ["-XX:TieredStopAtLevel=1", "-cp", path.join(librariesOf(4), "*"), program];
  const java = new RunningProcess("java", [...args, bootstrap]);
  let count = 0;
  return {
    sendRequest(request) {
      java.write(`${request}\n`);
      count += 1;
      return java.line(count - 1);
    },
    async [Symbol.asyncDispose]() {
      java.endInput();
      await java.exited;
    },
  };
}
