import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Loads commonly used classes by formatting storage, starting a broker, producing and consuming.
 *
 * <p>Arguments: an empty directory, the client port and the controller port.
 */
public class UsualClasses {
  public static void main(String[] args) throws Exception {
    String broker = "127.0.0.1:" + args[1];
    String controller = "127.0.0.1:" + args[2];
    Path file = Path.of(args[0], "server.properties");
    Files.write(file, List.of(
        "process.roles=broker,controller",
        "node.id=1",
        "listeners=PLAINTEXT://" + broker + ",CONTROLLER://" + controller,
        "controller.listener.names=CONTROLLER",
        "controller.quorum.bootstrap.servers=" + controller,
        "log.dirs=" + Path.of(args[0], "data"),
        "group.initial.rebalance.delay.ms=0",
        "offsets.topic.num.partitions=1",
        "offsets.topic.replication.factor=1"));
    String[] format = {"format", "--standalone", "-t", "UsualClassesOfKafka00w", "-c", file.toString()};
    kafka.tools.StorageTool.execute(format, System.out);
    new Thread(() -> kafka.Kafka.main(new String[] {file.toString()})).start();

    Map<String, Object> client =
        Map.of("bootstrap.servers", broker, "group.id", "g", "auto.offset.reset", "earliest");
    Admin.create(client).createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get();
    new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())
        .send(new ProducerRecord<>("t", "one"))
        .get();
    try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("t"));
      consumer.poll(Duration.ofMinutes(1));
    }
    System.exit(0);
  }
}
