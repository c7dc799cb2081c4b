// The equivalent of run.ts in Kafka Streams.
//
//   Correctness TRIAL-AS-JSON
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

public class Correctness {
  static final KeyValueMapper<String, String, String> VALUE = (key, value) -> value;

  public static void main(String[] args) throws Exception {
    var trial = new ObjectMapper().readTree(args[0]);
    var topics = trial.get("topics");
    var size = Duration.ofMillis(trial.get("windowMs").asLong());
    var grace = Duration.ofMillis(trial.get("graceMs").asLong());
    var windows = TimeWindows.ofSizeAndGrace(size, grace);

    var builder = new StreamsBuilder();
    KStream<String, String> events = builder.stream(topics.get("events").asText());
    KStream<String, String> results = switch (trial.get("scenario").asText()) {
      case "stop" -> countInWindows(events.groupBy(VALUE), windows);
      case "join" -> events.selectKey(VALUE).leftJoin(
          builder.<String, String>stream(topics.get("payments").asText()).selectKey(VALUE),
          (order, payment) -> payment == null ? "unpaid" : "paid",
          JoinWindows.ofTimeDifferenceAndGrace(size, grace));
      case "clock" -> countInWindows(events.groupByKey(), windows);
      case "kills" -> events.groupBy(VALUE).count().toStream().mapValues(count -> count.toString());
      default -> throw new IllegalArgumentException("Unknown scenario " + trial.get("scenario"));
    };
    results.to(topics.get("output").asText());

    var settings = new Properties();
    settings.put("bootstrap.servers", trial.get("bootstrapServers").asText());
    settings.put("application.id", trial.get("applicationId").asText());
    settings.put("state.dir", trial.get("stateDir").asText());
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);

    try (var streams = new KafkaStreams(builder.build(), settings)) {
      streams.setUncaughtExceptionHandler(error -> {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
        return null;
      });
      streams.setStateListener((state, previous) -> {
        if (state == KafkaStreams.State.RUNNING) System.out.println("running");
      });
      streams.start();
      System.in.readAllBytes();
    }
  }

  static KStream<String, String> countInWindows(
      KGroupedStream<String, String> grouped, TimeWindows windows) {
    return grouped
        .windowedBy(windows)
        .count()
        .toStream((windowed, count) -> windowed.key() + " " + windowed.window().start())
        .mapValues(count -> count.toString());
  }
}
