// The interface of KafkaJS 2.2.4. These files are written by hand, and the sources are checked
// against them: they need real enums, and must compile with TypeScript 4.9 (docs/decisions/0036).
/// <reference types="node" />
export * from "./acls";
export * from "./admin";
export * from "./assigners";
export * from "./configs";
export * from "./consumer";
export * from "./errors";
export * from "./events";
export * from "./kafka";
export * from "./logging";
export * from "./partitions";
export * from "./producer";
export * from "./records";
export * from "./retry";
export * from "./sasl";
