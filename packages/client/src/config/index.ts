export { fromProperties } from "./from-properties.ts";
export type { FileOptions } from "./file-options.ts";
export { fromSpring } from "./from-spring.ts";
export type { SpringOptions } from "./from-spring.ts";
