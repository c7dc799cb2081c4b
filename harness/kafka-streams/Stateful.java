// Runs one stateful operator, and prints a line when it has read the key "last".
// bench/src/load/streams-state/run.ts has the same topologies.
//
//   Stateful table|windows|sessions|join BOOTSTRAP-SERVERS APPLICATION-ID STATE-DIR
import java.time.Duration;
import java.util.*;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

public class Stateful {
  public static void main(String[] words) throws Exception {
    var settings = new Properties();
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    settings.put("bootstrap.servers", words[1]);
    settings.put("application.id", words[2]);
    settings.put("state.dir", words[3]);

    var builder = new StreamsBuilder();
    var left = builder.<String, String>stream("left").peek((key, value) -> {
      if (key.equals("last")) System.out.println("done");
    });
    var span = Duration.ofSeconds(10);
    switch (words[0]) {
      case "table" -> left.toTable(Materialized.as("rows"));
      case "windows" -> left.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(span))
          .reduce((a, b) -> b).toStream((window, value) -> window.key()).to("out");
      case "sessions" -> left.groupByKey().windowedBy(SessionWindows.ofInactivityGapWithNoGrace(span))
          .reduce((a, b) -> b).toStream((window, value) -> window.key()).to("out");
      default -> left.join(builder.<String, String>stream("right"), (a, b) -> a + b,
          JoinWindows.ofTimeDifferenceWithNoGrace(span)).to("out");
    }

    try (var streams = new KafkaStreams(builder.build(), settings)) {
      streams.start();
      System.in.readAllBytes();
    }
  }
}
