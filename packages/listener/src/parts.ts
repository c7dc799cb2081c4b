// Internal exports for the NestJS module.
export { isDecorated } from "./decorators/declared-listeners.ts";
