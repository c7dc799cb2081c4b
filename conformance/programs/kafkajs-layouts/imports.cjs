// Checks that every import path of the drop-in resolves to the same working class.
const assert = require("node:assert/strict");
const { Kafka } = require("kafkajs");

assert.equal(require("kafkajs/src"), Kafka);
assert.equal(require("kafkajs/src/index.js"), Kafka);
assert.equal(require("kafkajs/index.js").Kafka, Kafka);
assert.equal(require("kafkajs/package.json").name, "@naru/kafkajs");
assert.equal(typeof new Kafka({ brokers: [] }).producer().send, "function");
