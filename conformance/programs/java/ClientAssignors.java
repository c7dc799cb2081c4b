import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs the partition assignors of Kafka's Java consumer. Reads one group per line as JSON, and
 * prints each assignment as a line of JSON.
 */
public final class ClientAssignors {
    private static final ObjectMapper json = new ObjectMapper();

    public static void main(String[] unused) throws Exception {
        PrintStream answers = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        BufferedReader questions =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = questions.readLine(); line != null; line = questions.readLine()) {
            answers.println(json.writeValueAsString(assign(json.readTree(line))));
        }
        answers.flush();
    }

    private static Object assign(JsonNode question) throws Exception {
        Map<String, Subscription> members = new HashMap<>();
        for (JsonNode member : question.get("members")) {
            members.put(member.get("memberId").asText(), subscription(member));
        }
        String name = "org.apache.kafka.clients.consumer." + question.get("assignor").asText();
        ConsumerPartitionAssignor assignor = (ConsumerPartitionAssignor)
            Class.forName(name).getDeclaredConstructor().newInstance();
        Map<String, Set<String>> answer = new TreeMap<>();
        assignor.assign(cluster(question.get("topics")), new GroupSubscription(members))
            .groupAssignment()
            .forEach((memberId, assignment) -> {
                Set<String> names = new TreeSet<>();
                assignment.partitions().forEach(partition -> names.add(partition.toString()));
                answer.put(memberId, names);
            });
        return answer;
    }

    private static Subscription subscription(JsonNode member) throws Exception {
        List<String> topics = new ArrayList<>();
        member.get("topics").forEach(topic -> topics.add(topic.asText()));
        List<TopicPartition> owned = new ArrayList<>();
        member.get("owned").forEach(partition -> owned.add(
            new TopicPartition(partition.get("topic").asText(), partition.get("partition").asInt())));
        JsonNode userData = member.get("userData");
        Subscription subscription = new Subscription(
            topics,
            userData.isNull() ? null : ByteBuffer.wrap(Base64.getDecoder().decode(userData.asText())),
            owned,
            member.get("generationId").asInt(),
            text(member.get("rackId")));
        subscription.setGroupInstanceId(text(member.get("groupInstanceId")));
        return subscription;
    }

    private static Optional<String> text(JsonNode node) {
        return node.isNull() ? Optional.empty() : Optional.of(node.asText());
    }

    /** Builds a cluster with one node per rack, and one node without a rack. */
    private static Cluster cluster(JsonNode topics) {
        Map<String, Node> nodes = new HashMap<>();
        nodes.put("", new Node(0, "host", 9092));
        List<PartitionInfo> partitions = new ArrayList<>();
        topics.fields().forEachRemaining(topic -> {
            int number = 0;
            for (JsonNode racks : topic.getValue()) {
                List<Node> replicas = new ArrayList<>();
                racks.forEach(rack -> replicas.add(nodes.computeIfAbsent(
                    rack.asText(), name -> new Node(nodes.size(), "host", 9092, name))));
                if (replicas.isEmpty()) replicas.add(nodes.get(""));
                Node[] all = replicas.toArray(new Node[0]);
                partitions.add(new PartitionInfo(topic.getKey(), number++, all[0], all, all));
            }
        });
        return new Cluster("test", nodes.values(), partitions, Set.of(), Set.of());
    }
}
