// Replaces the fixed addresses in Confluent's tests, and their native Kafka client with KafkaJS.
const kafkajs = require("kafkajs");

const kafka = new kafkajs.Kafka({ brokers: [process.env.BOOTSTRAP_SERVER], logLevel: 0 });

class Kafka {
  producer() {
    return kafka.producer();
  }

  consumer({ kafkaJS: { fromBeginning } }) {
    // KafkaJS cannot assign partitions in a group whose members subscribe to different topics.
    const groupId = crypto.randomUUID();
    const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 100 });
    return { ...consumer, subscribe: (topics) => consumer.subscribe({ ...topics, fromBeginning }) };
  }
}

exports.KafkaJS = { ...kafkajs, Kafka };
exports.clientConfig = { baseURLs: [process.env.REGISTRY_URL], cacheLatestTtlSecs: 60 };
