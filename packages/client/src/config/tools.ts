// Internal exports for `naru lab`, which reviews configuration files.
export { readSpringFile } from "./from-spring.ts";
