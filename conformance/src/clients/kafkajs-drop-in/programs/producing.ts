import type { Socket } from "node:net";
import * as zlib from "node:zlib";
import type { Message, ProducerRecord } from "@naru/kafkajs";
import { letters, quickRetry, fieldTypes, type Programs } from "../program-context.ts";
import { resultOrError } from "../../../../../packages/kafkajs/test/observations.ts";

const oneMessage = (value: string): Message[] => [{ value, partition: 0 }];

export const producing: Programs = {
  async "keys, values, headers and timestamps"(fixture) {
    const headers = { text: "ü", bytes: Buffer.of(0, 255), twice: ["1", "2", "3"] };
    const sent = await fixture.producer.send({
      topic: fixture.name,
      messages: [
        { partition: 0, timestamp: "1700000000000", key: "k", value: "나루", headers },
        { partition: 0, timestamp: "1700000000005", key: Buffer.alloc(0), value: null },
        { partition: 0, timestamp: "1700000000001", value: "" },
      ],
    });
    const read = await fixture.read(3);
    // These fields are unused without a producer id. KafkaJS writes 0, and Java and Naru write -1.
    for (const message of read)
      Object.assign(Reflect.get(message, "batchContext"), { producerEpoch: 0, firstSequence: 0 });
    return { sent, read };
  },

  async "acks of each send, and sendBatch"({ producer, name: topic }) {
    const send = (acks: number) =>
      producer.send({ topic, acks, timeout: 20_000, messages: oneMessage("x") });
    const topicMessages = [1, 0, 1].map((partition) => ({
      topic,
      messages: [{ value: "x", partition }],
    }));
    return {
      batch: (await producer.sendBatch({ topicMessages })).toSorted(
        (a, b) => a.partition - b.partition,
      ),
      acks: [await send(1), await send(0), await send(-1)],
      nothing: [await producer.send({ topic, messages: [] }), await producer.sendBatch({})],
    };
  },

  async "sends that are refused"({ kafka, producer, name: topic }) {
    const send = (record: Partial<ProducerRecord>, sender = producer) =>
      resultOrError(() => sender.send({ topic, messages: oneMessage("x"), ...record }));
    const strict = kafka.producer({
      idempotent: true,
      allowAutoTopicCreation: false,
      retry: quickRetry,
    });
    const unconnected = await send({}, strict);
    await strict.connect();
    return {
      unconnected,
      noTopic: await send({ topic: "" }),
      wrongTopic: await send({ topic: "no spaces" }),
      missingTopic: await send({ topic: `${topic}-missing` }, strict),
      noValue: await send({ messages: [{ key: "k" } as Message] }),
      idempotentAcks: await send({ acks: 1 }, strict),
      tooLargeAmongOthers: await Promise.all(
        [oneMessage("a"), [...oneMessage("b"), ...oneMessage("c".repeat(1_100_000))]].map(
          (messages) => send({ messages }),
        ),
      ),
      missingPartition: String(await send({ messages: [{ value: "x", partition: 9 }] })),
      undefinedHeader: Array.isArray(
        await send({ messages: [{ value: "x", headers: { id: undefined } }] }),
      ),
    };
  },

  async partitioners({ kafkajs, kafka, name: topic }) {
    const partitionMetadata = Array.from({ length: 997 }, (_, partitionId) => ({
      partitionId,
      leader: partitionId % 400 === 1 ? 1 : -1,
      replicas: [],
      isr: [],
      partitionErrorCode: 0,
    }));
    const keys = Array.from({ length: 500 }, (_, index) =>
      `${index}-나루-ÿ-${index ** 3}`.slice(0, index % 23),
    );
    const placed = Object.entries(kafkajs.Partitioners).map(([name, create]) => {
      const partitioner = create();
      const partitionFor = (key: string | null) =>
        partitioner({ topic, partitionMetadata, message: { key, value: "" } });
      return [
        name,
        {
          keys: keys.map(partitionFor),
          inTurn: [null, null, null].map(partitionFor).toSorted((a, b) => a - b),
        },
      ];
    });
    const calls: unknown[] = [];
    const producer = kafka.producer({
      createPartitioner: () => (input) =>
        calls.push({
          ...input,
          partitionMetadata: input.partitionMetadata.toSorted(
            (a, b) => a.partitionId - b.partitionId,
          ),
        }),
    });
    await producer.connect();
    return { placed, sent: await producer.send({ topic, messages: oneMessage("x") }), calls };
  },

  async codecs(fixture) {
    const { CompressionCodecs, CompressionTypes } = fixture.kafkajs;
    const send = (value: string, compression: number) =>
      fixture.producer.send({ topic: fixture.name, compression, messages: oneMessage(value) });
    await send("a", CompressionTypes.GZIP);
    const calls: string[] = [];
    CompressionCodecs[CompressionTypes.GZIP] = () => ({
      compress: async ({ buffer }: { buffer: Buffer }) =>
        calls.push("compress") && zlib.gzipSync(buffer),
      decompress: async (buffer: Buffer) => calls.push("decompress") && zlib.gunzipSync(buffer),
    });
    await send("b", CompressionTypes.GZIP);
    await send("c", CompressionTypes.None);
    const others = await Promise.allSettled(
      [CompressionTypes.Snappy, CompressionTypes.LZ4, CompressionTypes.ZSTD].map((type) =>
        send(String(type), type),
      ),
    );
    return {
      read: letters(
        await fixture.read(3 + others.filter(({ status }) => status === "fulfilled").length),
      ),
      calls,
    };
  },

  async "sends of an idempotent producer that are made together"(fixture) {
    const producer = fixture.kafka.producer({ idempotent: true });
    await producer.connect();
    const send = (value: string) =>
      producer.send({ topic: fixture.name, messages: oneMessage(value) });
    await send("-");
    let requests = 0;
    producer.on(
      producer.events.REQUEST,
      ({ payload }) => (requests += Number(payload.apiName === "Produce")),
    );
    const sent = await Promise.all("abcdefghij".split("").map(send));
    const read = letters(await fixture.read(11));
    return {
      requests,
      atTheirOffsets: sent.map(([result]) => read[Number(result!.baseOffset)]).join(""),
    };
  },

  async "a lost response among the sends of an idempotent producer"(fixture) {
    let lossCount = 0;
    const dropsResponse = (socket: Socket): boolean =>
      lossCount > 0 && socket.destroy(new Error(`lost, ${(lossCount -= 1)} more`)).destroyed;
    const producer = fixture.lossyKafka(dropsResponse).producer({ idempotent: true });
    await producer.connect();
    const send = (value: string) =>
      producer.send({ topic: fixture.name, messages: oneMessage(value) });
    await send("-");
    lossCount = 1;
    await Promise.allSettled("abcdefghijklmnopqrst".split("").map(send));
    const offsets = await fixture.admin.fetchTopicOffsets(fixture.name);
    const read = await fixture.read(Math.max(...offsets.map(({ high }) => Number(high))));
    return { isOnceAndInOrder: letters(read) === "-abcdefghijklmnopqrst" };
  },

  async transactions(fixture) {
    const { name: topic, kafka } = fixture;
    const producer = kafka.producer({
      transactionalId: topic,
      idempotent: true,
      maxInFlightRequests: 1,
    });
    await producer.connect();
    const refusals = [await resultOrError(() => fixture.producer.transaction())];
    const active = [];
    for (const [value, end, offset] of [
      ["a", "abort", "9"],
      ["b", "commit", "7"],
    ] as const) {
      const transaction = await producer.transaction();
      await transaction.send({ topic, messages: oneMessage(value) });
      await transaction.sendOffsets({
        consumerGroupId: topic,
        topics: [{ topic, partitions: [{ partition: 1, offset }] }],
      });
      refusals.push(await resultOrError(() => producer.transaction()));
      active.push(
        fieldTypes(transaction),
        transaction.isActive(),
        await transaction[end](),
        transaction.isActive(),
      );
      refusals.push(await resultOrError(() => transaction.commit()));
    }
    await fixture.until(async () => (await fixture.committed())[1] !== "-1");
    await producer.send({ topic, messages: oneMessage("c") });
    return {
      refusals,
      active,
      committed: await fixture.committed(),
      read: letters(await fixture.read(2, { groupId: `${topic}-1` })),
      uncommitted: letters(await fixture.read(3, { groupId: `${topic}-2`, readUncommitted: true })),
    };
  },

  async "a fenced producer"({ kafka, name: topic }) {
    const begin = async () => {
      const producer = kafka.producer({ transactionalId: topic });
      await producer.connect();
      return producer.transaction();
    };
    const first = await begin();
    await first.send({ topic, messages: oneMessage("a") });
    await begin();
    return { commit: await resultOrError(() => first.commit()), isActive: first.isActive() };
  },
};
