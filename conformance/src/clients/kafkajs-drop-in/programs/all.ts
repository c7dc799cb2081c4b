import type { Programs } from "../program-context.ts";
import { administration } from "./administration.ts";
import { client } from "./client.ts";
import { consuming } from "./consuming.ts";
import { failing } from "./failing.ts";
import { groups } from "./groups.ts";
import { producing } from "./producing.ts";

/** The subjects of KafkaJS's documentation, and the faults that are mended here. */
export const programs: Programs = {
  ...groups,
  ...failing,
  ...consuming,
  ...producing,
  ...administration,
  ...client,
};
