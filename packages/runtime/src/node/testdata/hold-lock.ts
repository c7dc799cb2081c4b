// Test process: tries to acquire the lock, prints the result, and waits to be killed.
import { NodeDisk } from "../node-disk.ts";

try {
  new NodeDisk().lock(process.argv[2]!);
  process.stdout.write("held\n");
  setInterval(() => {}, 1000);
} catch (error) {
  process.stdout.write(`${(error as Error).message}\n`);
}
