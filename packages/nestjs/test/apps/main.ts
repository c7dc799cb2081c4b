// Runs the application until it receives a signal, and prints its events.
import { NestFactory } from "@nestjs/core";
import { EventLog, emailModule } from "./email-app.js";

async function main(bootstrapServers: string): Promise<void> {
  const module = emailModule({ bootstrapServers, consumer: { autoOffsetReset: "earliest" } });
  const app = await NestFactory.createApplicationContext(module);
  app.enableShutdownHooks();
  const eventLog = app.get(EventLog);
  eventLog.onWrite = () => console.log(eventLog.lines.at(-1));
  // A listener can process records while the others are still starting.
  for (const line of eventLog.lines) console.log(line);
}

void main(process.argv[2] ?? "");
