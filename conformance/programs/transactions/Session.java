import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** Runs transactions with Kafka's Java producer. session.py describes the arguments. */
public final class Session {
    public static void main(String[] args) {
        String topic = args[1];
        String group = args[2];
        String transactionalId = args[3];
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", args[0],
            "transactional.id", transactionalId,
            "transaction.timeout.ms", Integer.parseInt(args[4]),
            // All records sent before a flush form one batch.
            "linger.ms", 1_000);
        StringSerializer text = new StringSerializer();
        KafkaProducer<String, String> producer = new KafkaProducer<>(settings, text, text);
        producer.initTransactions();
        for (String arg : List.of(args).subList(5, args.length)) {
            String end = arg.split(":")[0];
            int count = Integer.parseInt(arg.split(":")[1]);
            producer.beginTransaction();
            List<Long> offsets = new ArrayList<>();
            for (int i = 0; i < count; i += 1) {
                producer.send(new ProducerRecord<>(topic, 0, transactionalId, end + " " + i));
                offsets.add(10L + i);
            }
            producer.flush();
            // Halt without cleanup, so that the transaction stays open.
            if (end.equals("open")) Runtime.getRuntime().halt(0);
            if (end.equals("offsets")) {
                for (long offset : offsets) {
                    producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)),
                        new ConsumerGroupMetadata(group));
                }
            }
            if (end.equals("abort")) producer.abortTransaction();
            else producer.commitTransaction();
        }
        Runtime.getRuntime().halt(0);
    }
}
