import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes transactions to a topic. The arguments are the server, the topic, and steps such as
 * commit:5 or abort:3. A final step such as open:2 sends records and leaves the transaction open.
 */
public final class Transactions {
    public static void main(String[] args) throws Exception {
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", args[0],
            "transactional.id", "golden-till",
            "compression.type", "lz4");
        StringSerializer text = new StringSerializer();
        KafkaProducer<String, String> producer = new KafkaProducer<>(settings, text, text);
        producer.initTransactions();
        for (int i = 2; i < args.length; i += 1) {
            String end = args[i].split(":")[0];
            int count = Integer.parseInt(args[i].split(":")[1]);
            producer.beginTransaction();
            for (int j = 0; j < count; j += 1) {
                String value = end + " " + i + "." + j;
                producer.send(new ProducerRecord<>(args[1], 0, 1_700_000_000_000L + j, end, value)).get();
            }
            if (end.equals("commit")) producer.commitTransaction();
            if (end.equals("abort")) producer.abortTransaction();
            // Halt without closing the producer, so that the transaction stays open.
            if (end.equals("open")) Runtime.getRuntime().halt(0);
        }
        producer.close();
    }
}
