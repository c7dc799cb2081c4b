// A Kafka Streams application that runs until standard input closes.
// harness/src/kafka-streams/shop.ts has the same topology.
//
//   Shop words|all [KEY=VALUE]...
import java.time.Duration;
import java.util.*;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

public class Shop {
  public static void main(String[] args) throws Exception {
    var settings = new Properties();
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    for (var arg : Arrays.copyOfRange(args, 1, args.length)) settings.put(arg.split("=")[0], arg.split("=")[1]);
    var builder = new StreamsBuilder();
    builder.<String, String>stream("lines")
        .flatMapValues(line -> List.of(line.toLowerCase().split(" ")))
        .groupBy((key, word) -> word)
        .count(Materialized.as("counts"))
        .toStream()
        .to("word-counts");
    if (args[0].equals("all")) addWindowsAndJoins(builder);
    try (var streams = new KafkaStreams(builder.build(), settings)) {
      streams.setUncaughtExceptionHandler(error -> {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
        return null;
      });
      streams.start();
      System.in.readAllBytes();
    }
  }

  static void addWindowsAndJoins(StreamsBuilder builder) {
    var clicks = builder.<String, String>stream("clicks").groupByKey(Grouped.with(Serdes.String(), Serdes.String()));
    clicks.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(7)))
        .count()
        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
        .toStream()
        .to("window-counts");
    clicks.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofSeconds(3))).count().toStream().to("session-counts");
    builder.<String, String>stream("orders")
        .leftJoin(builder.<String, String>stream("payments"), (order, payment) -> order + " " + payment,
            JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(15)))
        .to("shipments");
  }
}
