// The equivalent of run.ts in Kafka Streams.
//
//   Throughput TRIAL-AS-JSON WINDOW-MS JOIN-WITHIN-MS GRACE-MS
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

public class Throughput {
  public record Order(
      String id, String item, String currency, String country, int cents, int quantity) {}

  public record Sum(int orders, long cents, String lastItem) {}

  public record Paid(String id, String item, int cents, int paid) {}

  static final ObjectMapper MAPPER = new ObjectMapper();
  static final Serde<String> TEXT = Serdes.String();
  static final Serde<Order> ORDER = json(Order.class);

  static final StreamsBuilder builder = new StreamsBuilder();
  static final CountDownLatch backlogProcessed = new CountDownLatch(1);
  static int recordCount;
  static int processedCount;

  public static void main(String[] args) throws Exception {
    var trial = MAPPER.readTree(args[0]);
    var windowSize = Duration.ofMillis(Long.parseLong(args[1]));
    var joinWithin = Duration.ofMillis(Long.parseLong(args[2]));
    var grace = Duration.ofMillis(Long.parseLong(args[3]));
    var applicationId = trial.get("applicationId").asText();
    recordCount = trial.get("recordCount").asInt();

    switch (trial.get("shape").asText()) {
      case "count" -> count(applicationId);
      case "window" -> window(applicationId, TimeWindows.ofSizeAndGrace(windowSize, grace));
      case "join" -> join(applicationId, JoinWindows.ofTimeDifferenceAndGrace(joinWithin, grace));
      default -> throw new IllegalArgumentException("Unknown shape " + trial.get("shape"));
    }

    var settings = new Properties();
    settings.put("bootstrap.servers", trial.get("bootstrapServers").asText());
    settings.put("application.id", applicationId);
    settings.put("state.dir", trial.get("stateDir").asText());

    try (var streams = new KafkaStreams(builder.build(), settings)) {
      streams.setUncaughtExceptionHandler(error -> {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
        return null;
      });
      streams.start();
      backlogProcessed.await();
    }
    pauseAt("closed");
  }

  static void count(String output) {
    source("orders").groupByKey().count().toStream().to(output, Produced.with(TEXT, Serdes.Long()));
  }

  static void window(String output, TimeWindows windows) {
    var sums = json(Sum.class);
    source("orders")
        .groupByKey()
        .windowedBy(windows)
        .aggregate(
            () -> new Sum(0, 0, ""),
            (key, order, sum) -> new Sum(sum.orders + 1, sum.cents + order.cents, order.item),
            Materialized.with(TEXT, sums))
        .toStream((windowed, sum) -> windowed.key() + " " + windowed.window().start())
        .to(output, Produced.with(TEXT, sums));
  }

  static void join(String output, JoinWindows windows) {
    source("orders")
        .join(
            source("payments"),
            (order, payment) -> new Paid(order.id, order.item, order.cents, payment.cents),
            windows,
            StreamJoined.with(TEXT, ORDER, ORDER))
        .to(output, Produced.with(TEXT, json(Paid.class)));
  }

  static KStream<String, Order> source(String topic) {
    return builder.stream(topic, Consumed.with(TEXT, ORDER)).peek((key, order) -> countRecord());
  }

  static void countRecord() {
    processedCount += 1;
    if (processedCount == 1) pauseAt("first");
    if (processedCount == recordCount / 2) pauseAt("half");
    if (processedCount == recordCount) {
      pauseAt("last");
      backlogProcessed.countDown();
    }
  }

  static void pauseAt(String checkpoint) {
    System.out.println(checkpoint);
    unchecked(System.in::read);
  }

  static <T> Serde<T> json(Class<T> type) {
    var reader = MAPPER.readerFor(type);
    var writer = MAPPER.writerFor(type);
    return Serdes.serdeFrom(
        (topic, value) -> value == null ? null : unchecked(() -> writer.writeValueAsBytes(value)),
        (topic, bytes) -> bytes == null ? null : unchecked(() -> reader.<T>readValue(bytes)));
  }

  interface IoCall<T> {
    T call() throws IOException;
  }

  static <T> T unchecked(IoCall<T> io) {
    try {
      return io.call();
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }
}
