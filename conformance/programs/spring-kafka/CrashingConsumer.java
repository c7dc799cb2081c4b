import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AssignmentCommitOption;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

/**
 * Runs a Spring container for each group. It prints "processed GROUP KEY VALUE" for each record, and
 * hangs after the value "old", so that it can be killed before it commits its first poll.
 * Arguments: BOOTSTRAP_SERVERS, and GROUP:TOPIC:STEP for each group.
 */
public class CrashingConsumer {
  /** The step that docs/concepts/offset-commits.md describes. */
  static class CommitOnAssignment implements ConsumerAwareRebalanceListener {
    @Override
    public void onPartitionsAssigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
      var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
      partitions.forEach(each -> offsets.put(each, new OffsetAndMetadata(consumer.position(each))));
      consumer.commitSync(offsets);
    }
  }

  public static void main(String[] args) {
    for (int index = 1; index < args.length; index++) {
      String[] fields = args[index].split(":");
      start(args[0], fields[0], fields[1], fields[2]);
    }
  }

  private static void start(String bootstrap, String group, String topic, String step) {
    var properties = new ContainerProperties(topic);
    if (step.equals("listener")) properties.setConsumerRebalanceListener(new CommitOnAssignment());
    if (step.equals("ALWAYS")) properties.setAssignmentCommitOption(AssignmentCommitOption.ALWAYS);
    properties.setMessageListener((MessageListener<String, String>) record -> {
      System.out.println(String.join(" ", "processed", group, record.key(), record.value()));
      while (record.value().equals("old")) LockSupport.park();
    });

    Map<String, Object> settings = Map.of(
        "bootstrap.servers", bootstrap,
        "group.id", group,
        "auto.offset.reset", "earliest",
        "session.timeout.ms", 3000,
        "heartbeat.interval.ms", 200);
    var text = new StringDeserializer();
    var factory = new DefaultKafkaConsumerFactory<>(settings, text, text);
    new KafkaMessageListenerContainer<>(factory, properties).start();
  }
}
