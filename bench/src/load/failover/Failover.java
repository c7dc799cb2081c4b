import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The counterpart of run.ts for Kafka's Java client, with the same output.
 *
 * Arguments: READ_TOPIC WRITE_TOPIC SEND_PAUSE_MS BOOTSTRAP GROUP GROUP_ON_THE_VICTIM
 */
public final class Failover {
    public static void main(String[] args) throws InterruptedException {
        var bootstrap = args[3];

        new Thread(() -> consume(bootstrap, args[0], args[4], "read")).start();
        new Thread(() -> consume(bootstrap, args[0], args[5], "read without coordinator")).start();
        produce(bootstrap, args[1], Long.parseLong(args[2]));
    }

    private static void produce(String bootstrap, String topic, long pauseMs) throws InterruptedException {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap);
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());

        while (true) {
            var value = String.valueOf(System.currentTimeMillis());
            try {
                producer.send(new ProducerRecord<>(topic, value)).get();
                System.out.println("write:" + value);
            } catch (ExecutionException error) {
                System.err.println(error);
            }
            Thread.sleep(pauseMs);
        }
    }

    private static void consume(String bootstrap, String topic, String groupId, String operation) {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "group.id", groupId);
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));

        while (true) {
            for (var record : consumer.poll(Duration.ofSeconds(1)))
                System.out.println(operation + ":" + record.value());
        }
    }
}
