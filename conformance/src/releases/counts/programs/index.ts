import type { Program } from "../program.ts";
import { consumers } from "./consumers.ts";
import { kafkajs } from "./kafkajs.ts";
import { listeners } from "./listeners.ts";
import { producers } from "./producers.ts";
import { shareListeners } from "./share-listeners.ts";
import { streams } from "./streams.ts";

/** All programs that are compared across releases. */
export const programs: readonly Program[] = [
  ...producers,
  ...consumers,
  ...listeners,
  ...shareListeners,
  ...kafkajs,
  ...streams,
];
