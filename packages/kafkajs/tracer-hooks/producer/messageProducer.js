// Sentry instruments `sendBatch` in this file, and adds headers to the messages of its argument.
const sendBatch = (_batch, send) => send();

module.exports = (sender) => {
  const inner = { ...sender };
  sender.send = (record) => sendBatch({ topicMessages: [record] }, () => inner.send(record));
  sender.sendBatch = (batch) => sendBatch(batch, () => inner.sendBatch(batch));
  return sender;
};
