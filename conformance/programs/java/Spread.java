import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Sends numbered records of equal size, some with keys:
 * {@code Spread <server> <topic> <partitioner.class> <batch.size> <records> <records per flush> <records per key>}.
 * partition-distribution.ts sends the same records with Naru's client.
 */
public final class Spread {
    public static void main(String[] args) {
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", args[0],
            "partitioner.class", args[2],
            "batch.size", args[3],
            "linger.ms", "60000");
        int recordCount = Integer.parseInt(args[4]);
        int flushEvery = Integer.parseInt(args[5]);
        int keyEvery = Integer.parseInt(args[6]);
        StringSerializer text = new StringSerializer();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings, text, text)) {
            for (int number = 1; number <= recordCount; number++) {
                String key = number % keyEvery == 0 ? "key" + number : null;
                String value = String.format("%080d", number);
                producer.send(new ProducerRecord<>(args[1], null, 0L, key, value));
                if (number % flushEvery == 0) producer.flush();
            }
        }
    }
}
