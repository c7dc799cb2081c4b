// New Relic instruments the constructor of a class named Client in this file.
const { Kafka } = require("../dist/bundle.js");
const withRunHook = require("./consumer/index.js");
const withSendHook = require("./producer/messageProducer.js");

module.exports = class Client extends Kafka {
  // oxlint-disable-next-line no-useless-constructor -- New Relic wraps it
  constructor(config) {
    super(config);
  }

  producer(config) {
    const producer = withSendHook(super.producer(config));
    const { transaction } = producer;
    producer.transaction = () => transaction().then(withSendHook);
    return producer;
  }

  consumer(config) {
    return withRunHook(super.consumer(config));
  }
};
