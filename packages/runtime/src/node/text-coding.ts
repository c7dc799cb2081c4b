// Use these instead of the globals, which Jest's jsdom environment does not have.
export { TextDecoder, TextEncoder } from "node:util";
