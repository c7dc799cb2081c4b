import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Runs one consumer per thread. See conformance/src/lag/members.ts for the commands. */
public class LagMembers extends Thread {
  private final JsonNode spec;
  private volatile boolean isStopped;

  LagMembers(JsonNode spec) {
    this.spec = spec;
    setDaemon(true);
  }

  public static void main(String[] arguments) throws Exception {
    var members = new HashMap<String, LagMembers>();
    var input = new BufferedReader(new InputStreamReader(System.in));
    System.out.println("ready");

    for (String line; (line = input.readLine()) != null; ) {
      JsonNode command = new ObjectMapper().readTree(line);
      String id = command.get("id").asText();
      if (command.has("stop")) members.remove(id).isStopped = true;
      else members.computeIfAbsent(id, unused -> new LagMembers(command)).start();
    }
  }

  @Override
  public void run() {
    var config = new HashMap<String, Object>();
    spec.get("config").properties().forEach(each -> config.put(each.getKey(), each.getValue().asText()));

    while (!isStopped) {
      try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
        consume(consumer);
      }
      pause(spec.get("restartMs").asLong());
    }
  }

  /** Returns when the member stops or crashes. */
  private void consume(KafkaConsumer<String, String> consumer) {
    String topic = spec.get("topic").asText();
    if (spec.path("assigns").asBoolean()) {
      consumer.assign(consumer.partitionsFor(topic).stream().map(each -> new TopicPartition(topic, each.partition())).toList());
    } else {
      consumer.subscribe(List.of(topic));
    }

    while (!isStopped) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
      boolean hasCrashed = false;
      for (TopicPartition partition : records.partitions()) {
        for (ConsumerRecord<String, String> record : records.records(partition)) {
          if (hasCrashed || !handle(record)) {
            consumer.seek(partition, record.offset());
            hasCrashed = spec.path("onBad").asText().equals("crash");
            break;
          }
          if (spec.has("commitPlus")) commit(consumer, partition, record.offset() + spec.get("commitPlus").asInt());
        }
      }
      if (hasCrashed) return;
    }
  }

  /** Returns whether the record was processed. */
  private boolean handle(ConsumerRecord<String, String> record) {
    boolean fails = spec.has("onBad") && record.value().equals("bad");
    pause(spec.get(fails ? "badMs" : "handlerMs").asLong());
    return !fails && !isStopped;
  }

  private static void commit(KafkaConsumer<String, String> consumer, TopicPartition partition, long offset) {
    try {
      consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
    } catch (CommitFailedException | RebalanceInProgressException rejected) {
      // The next poll rejoins the group.
    }
  }

  private void pause(long ms) {
    try {
      for (long left = ms; left > 0 && !isStopped; left -= 500) Thread.sleep(Math.min(left, 500));
    } catch (InterruptedException interrupted) {
      isStopped = true;
    }
  }
}
