import type { Programs } from "../program-context.ts";
import { administration } from "./administration.ts";
import { client } from "./client.ts";
import { consuming } from "./consuming.ts";
import { failurePrograms } from "./failing.ts";
import { groups } from "./groups.ts";
import { producing } from "./producing.ts";

/** Programs that cover the KafkaJS documentation and the KafkaJS bugs that the drop-in fixes. */
export const programs: Programs = {
  ...groups,
  ...failurePrograms,
  ...consuming,
  ...producing,
  ...administration,
  ...client,
};
