// Runs `npm start` in cmd.exe, and then the commands that it prints. run.sh ends the broker.
import { execSync, spawn } from "node:child_process";
import { createInterface } from "node:readline";

const broker = spawn('npm start -- --port 9999 --data-dir "my data"', {
  shell: true,
  stdio: ["ignore", "pipe", "inherit"],
});

for await (const line of createInterface(broker.stdout)) {
  console.log(line);
  if (line.includes(" consume ")) {
    execSync(`${line} --exit-at-end`, { stdio: "inherit" });
    process.exit(0);
  }
  if (line.includes(" greetings")) execSync(line, { stdio: "inherit" });
}
process.exit(1);
