// Restores a table, and prints a line when it has read the key "last".
// bench/src/load/streams-state/run.ts has the same topology.
//
//   Stateful BOOTSTRAP-SERVERS APPLICATION-ID STATE-DIR
import java.util.*;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

public class Stateful {
  public static void main(String[] args) throws Exception {
    var settings = new Properties();
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    settings.put("bootstrap.servers", args[0]);
    settings.put("application.id", args[1]);
    settings.put("state.dir", args[2]);

    var builder = new StreamsBuilder();
    var left = builder.<String, String>stream("left").peek((key, value) -> {
      if (key.equals("last")) System.out.println("done");
    });
    left.toTable(Materialized.as("rows"));

    try (var streams = new KafkaStreams(builder.build(), settings)) {
      streams.start();
      System.in.readAllBytes();
    }
  }
}
