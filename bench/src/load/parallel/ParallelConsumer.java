import io.confluent.parallelconsumer.*;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * The counterpart of run.ts for Confluent's Parallel Consumer. The arguments are {@code BOOTSTRAP
 * TOPIC GROUP CONCURRENCY [BUFFERED_RECORDS COMMIT_INTERVAL_MS]}.
 */
public class ParallelConsumer {
  public static void main(String[] args) {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", args[0],
        "group.id", args[2],
        "auto.offset.reset", "earliest",
        "enable.auto.commit", "false");
    var options = ParallelConsumerOptions.<String, String>builder()
        .consumer(new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer()))
        .ordering(ParallelConsumerOptions.ProcessingOrder.KEY)
        .maxConcurrency(Integer.parseInt(args[3]));
    if (args.length > 4) {
      options.messageBufferSize(Integer.parseInt(args[4]));
      options.commitInterval(Duration.ofMillis(Long.parseLong(args[5])));
    }

    var processor = ParallelStreamProcessor.createEosStreamProcessor(options.build());
    processor.subscribe(List.of(args[1]));
    processor.poll(context -> handle(context.value()));
  }

  static void handle(String value) {
    String[] fields = value.split(" ", 3);
    int handlerMs = Integer.parseInt(fields[1]);
    if (handlerMs < 0) throw new PCRetriableException("This record always fails.");

    System.out.println("started " + fields[0]);
    try {
      Thread.sleep(handlerMs);
    } catch (InterruptedException error) {
      throw new IllegalStateException(error);
    }
    System.out.println("finished " + fields[0]);
  }
}
