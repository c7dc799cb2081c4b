import type { ClassicGroup } from "./classic/classic-group.ts";
import type { ConsumerGroup } from "./consumer/consumer-group.ts";
import type { ShareGroup } from "./share/share-group.ts";

/** A group of any type. `type` holds the group type name that ListGroups uses. */
export type Group = ClassicGroup | ConsumerGroup | ShareGroup;
