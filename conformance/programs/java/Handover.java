import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs group members with Kafka's Java consumer, each in its own thread.
 *
 * Input:  "start NAME TOPIC KEY=VALUE ..." and "close NAME"
 * Output: "NAME record OFFSET KEY VALUE", "NAME failed MESSAGE" and "NAME closed"
 */
public final class Handover {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Set<String> running = ConcurrentHashMap.newKeySet();

    public static void main(String[] args) throws Exception {
        var input = new BufferedReader(new InputStreamReader(System.in));

        for (String line; (line = input.readLine()) != null; ) {
            var words = List.of(line.split(" "));
            var name = words.get(1);

            if (words.get(0).equals("close")) {
                running.remove(name);
            } else {
                running.add(name);
                new Thread(() -> consume(name, words.get(2), words.subList(3, words.size()))).start();
            }
        }
        System.exit(0);
    }

    private static void consume(String name, String topic, List<String> settings) {
        Map<String, Object> config = new HashMap<>();
        for (var setting : settings) config.put(setting.split("=")[0], setting.split("=")[1]);

        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (running.contains(name)) {
                for (var record : consumer.poll(POLL))
                    System.out.println(name + " record " + record.offset() + " " + record.key() + " " + record.value());
            }
        } catch (RuntimeException error) {
            System.out.println(name + " failed " + error);
        }
        System.out.println(name + " closed");
    }
}
