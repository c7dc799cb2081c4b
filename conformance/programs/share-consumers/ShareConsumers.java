import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Drives KafkaShareConsumer with the stdin commands that share-clients.suite.ts describes. */
public class ShareConsumers {
  static final Map<String, KafkaShareConsumer<String, String>> consumers = new HashMap<>();
  static final Map<String, ConsumerRecords<String, String>> polled = new HashMap<>();

  public static void main(String[] args) {
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      var fields = List.of(input.nextLine().split(" "));
      try {
        System.out.println(run(fields.get(0), fields.get(1), fields.subList(2, fields.size())));
      } catch (RuntimeException error) {
        System.out.println(error);
      }
    }
  }

  static String run(String id, String command, List<String> fields) {
    var consumer = consumers.get(id);
    var result = new StringJoiner(" ").setEmptyValue("ok");
    switch (command) {
      case "open" -> {
        var config = new HashMap<String, Object>();
        for (var field : fields) config.put(field.split("=")[0], field.split("=")[1]);
        var text = new StringDeserializer();
        consumers.put(id, new KafkaShareConsumer<>(config, text, text));
        consumers.get(id).subscribe(List.of((String) config.get("group.id")));
      }
      case "poll" -> {
        var records = consumer.poll(Duration.ofSeconds(40));
        polled.put(id, records);
        for (var record : records) result.add(record.value() + "/" + record.deliveryCount().get());
      }
      case "commit" -> {
        var records = polled.get(id).iterator();
        for (var field : fields) consumer.acknowledge(records.next(), AcknowledgeType.valueOf(field));
        for (var error : consumer.commitSync().values()) {
          error.map(org.apache.kafka.common.protocol.Errors::forException)
              .ifPresent(each -> result.add(each.name()));
        }
      }
      case "close" -> consumer.close();
      default -> throw new IllegalArgumentException(command);
    }
    return result.toString();
  }
}
