import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs single-record transactions back to back, and prints their rate. The arguments are the server,
 * the topic, and steps such as commit:500 or abort:100. An abort does not wait for the send.
 */
public final class ShortTransactions {
    public static void main(String[] args) {
        try {
            run(args);
        } catch (RuntimeException error) {
            // Java 17's source launcher loses an exception without a stack trace, such as Kafka's.
            throw new IllegalStateException(error);
        }
    }

    /**
     * Without the flush, EndTxn can overtake the record: the sender of Java's client 4.3.1 checks for
     * incomplete batches before it takes the lock. Both brokers then return INVALID_TXN_STATE.
     */
    private static void commit(KafkaProducer<String, String> producer) {
        producer.flush();
        producer.commitTransaction();
    }

    private static void run(String[] args) {
        Map<String, Object> settings =
            Map.of("bootstrap.servers", args[0], "transactional.id", "short");
        StringSerializer text = new StringSerializer();
        KafkaProducer<String, String> producer = new KafkaProducer<>(settings, text, text);
        producer.initTransactions();
        for (int i = 2; i < args.length; i += 1) {
            String end = args[i].split(":")[0];
            int count = Integer.parseInt(args[i].split(":")[1]);
            long start = System.nanoTime();
            for (int j = 0; j < count; j += 1) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(args[1], 0, null, end + " " + j));
                if (end.equals("abort")) producer.abortTransaction();
                else commit(producer);
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            System.out.printf("%s: %.0f a second%n", args[i], count / seconds);
        }
        producer.close();
    }
}
