import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/**
 * Runs the JavaScript clients' loads with Java's client and its defaults, in one warm JVM. A line of
 * input is {@code LOAD BOOTSTRAP TOPIC ARGUMENT...}. The output is a line of JSON and a line "done".
 */
public class JavaClient {
  static final byte[] VALUE = "x".repeat(1024).getBytes();
  /** Kept across runs, so that a run does not measure the producer's startup. */
  static final Map<String, Producer<byte[], byte[]>> PRODUCERS = new HashMap<>();

  public static void main(String[] none) throws Exception {
    var lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      String[] fields = line.split(" ");
      String bootstrap = fields[1], topic = fields[2];
      int[] numbers = Arrays.stream(fields).skip(3).mapToInt(Integer::parseInt).toArray();
      System.out.println(switch (fields[0]) {
        case "keyed" -> keyed(bootstrap, topic, numbers[0], numbers[1]);
        case "network" -> network(bootstrap, topic, numbers[0], numbers[1]);
        case "idle" -> idle(bootstrap, topic, numbers[0], numbers[1]);
        case "close" -> close(bootstrap, topic);
        default -> throw new IllegalArgumentException(line);
      });
      System.out.println("done");
    }
  }

  /** Keeps a fixed number of records with random keys unacknowledged. */
  static String keyed(String bootstrap, String topic, int callers, int durationMs) throws Exception {
    // With the default of 5 ms, the callers would spend most of their time lingering.
    var producer = PRODUCERS.computeIfAbsent(bootstrap + topic, key -> producer(bootstrap, "0"));
    var free = new Semaphore(callers);
    var latencies = new ArrayList<Double>();
    var failure = new CompletableFuture<Void>();
    long start = System.nanoTime();
    while (msSince(start) < durationMs) {
      free.acquire();
      long sent = System.nanoTime();
      byte[] key = ("key-" + ThreadLocalRandom.current().nextInt(1_000_000_000)).getBytes();
      producer.send(new ProducerRecord<>(topic, key, VALUE), (metadata, error) -> {
        if (error != null) failure.completeExceptionally(error);
        latencies.add(msSince(sent));
        free.release();
      });
    }
    free.acquire(callers);
    double seconds = msSince(start) / 1000;
    failure.getNow(null);
    Collections.sort(latencies);
    int count = latencies.size();
    return "{\"records\":%s,\"seconds\":%s,\"p50Ms\":%s,\"p99Ms\":%s}"
        .formatted(count, seconds, latencies.get(count / 2), latencies.get(count / 100 * 99));
  }

  /** The steps of network/run.ts. */
  static String network(String bootstrap, String topic, int sends, int records) throws Exception {
    long start = System.nanoTime();
    double firstSendMs, sendMs;
    try (var producer = producer(bootstrap, null)) {
      send(producer, topic, 1);
      firstSendMs = msSince(start);
      send(producer, topic, records);
      start = System.nanoTime();
      for (int count = 0; count < sends; count++) send(producer, topic, records);
      sendMs = msSince(start);
    }
    Map<String, Object> config = Map.of(
        "bootstrap.servers", bootstrap, "group.id", topic, "auto.offset.reset", "earliest");
    start = System.nanoTime();
    var bytes = new ByteArrayDeserializer();
    try (var consumer = new KafkaConsumer<>(config, bytes, bytes)) {
      consumer.subscribe(List.of(topic));
      double firstRecordMs = 0;
      for (int count = 0; count < sends * records; ) {
        count += consumer.poll(Duration.ofSeconds(1)).count();
        if (count > 0 && firstRecordMs == 0) firstRecordMs = msSince(start);
      }
      return "{\"firstSendMs\":%s,\"sendMs\":%s,\"firstRecordMs\":%s,\"consumeMs\":%s}"
          .formatted(firstSendMs, sendMs, firstRecordMs, msSince(start));
    }
  }

  /** The steps of idle-load.ts. */
  static String idle(String bootstrap, String topic, int partitions, int durationMs) throws Exception {
    var all = new ArrayList<TopicPartition>();
    for (int index = 0; index < partitions; index++) all.add(new TopicPartition(topic, index));
    var bytes = new ByteArrayDeserializer();
    try (var producer = producer(bootstrap, "0");
        var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", bootstrap), bytes, bytes)) {
      consumer.assign(all);
      for (var partition : all) consumer.position(partition);
      sendAndReceive(producer, consumer, topic);

      var latencies = new ArrayList<Double>();
      for (long start = System.nanoTime(); msSince(start) < durationMs; ) {
        latencies.add(sendAndReceive(producer, consumer, topic));
      }
      Collections.sort(latencies);
      return latencies.get(latencies.size() / 2).toString();
    }
  }

  /** Returns the milliseconds until a record is both acknowledged and consumed. */
  static double sendAndReceive(Producer<byte[], byte[]> producer, KafkaConsumer<?, ?> consumer, String topic)
      throws Exception {
    long start = System.nanoTime();
    var send = producer.send(new ProducerRecord<>(topic, 0, null, "x".getBytes()));
    while (consumer.poll(Duration.ofSeconds(1)).isEmpty()) if (send.isDone()) send.get();
    send.get();
    return msSince(start);
  }

  static String close(String bootstrap, String topic) {
    Optional.ofNullable(PRODUCERS.remove(bootstrap + topic)).ifPresent(Producer::close);
    return "{}";
  }

  static void send(Producer<byte[], byte[]> producer, String topic, int count) throws Exception {
    var sends = new ArrayList<Future<RecordMetadata>>();
    for (int index = 0; index < count; index++) {
      sends.add(producer.send(new ProducerRecord<>(topic, "key".getBytes(), VALUE)));
    }
    producer.flush();
    for (var send : sends) send.get();
  }

  static Producer<byte[], byte[]> producer(String bootstrap, String lingerMs) {
    var config = new HashMap<String, Object>(Map.of("bootstrap.servers", bootstrap));
    if (lingerMs != null) config.put("linger.ms", lingerMs);
    return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
  }

  static double msSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e6;
  }
}
