export * from "@naru/streams/testing";
