// A Flink job that copies the topic `lines` to `shouted` in upper case, exactly once. Checkpoints
// commit its transactions. It fails once, at the record `line 500`, and resumes from its last
// checkpoint.
//
//   Shout BOOTSTRAP
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.*;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.*;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public class Shout {
  static final AtomicBoolean hasFailed = new AtomicBoolean();

  static String shout(String line) {
    if (line.equals("line 500") && !hasFailed.getAndSet(true)) throw new IllegalStateException("planned");
    return line.toUpperCase();
  }

  public static void main(String[] args) throws Exception {
    var settings = new Configuration().set(CheckpointingOptions.CHECKPOINTING_INTERVAL, Duration.ofSeconds(1));
    var flink = StreamExecutionEnvironment.createLocalEnvironment(2, settings);
    var source = KafkaSource.<String>builder()
        .setBootstrapServers(args[0]).setTopics("lines").setGroupId("shout")
        .setStartingOffsets(OffsetsInitializer.earliest())
        .setValueOnlyDeserializer(new SimpleStringSchema()).build();
    var sink = KafkaSink.<String>builder()
        .setBootstrapServers(args[0]).setTransactionalIdPrefix("shout")
        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
        .setProperty("transaction.timeout.ms", "120000")
        .setRecordSerializer(KafkaRecordSerializationSchema.builder()
            .setTopic("shouted").setValueSerializationSchema(new SimpleStringSchema()).build())
        .build();
    flink.fromSource(source, WatermarkStrategy.noWatermarks(), "lines").map(Shout::shout).sinkTo(sink);
    flink.execute();
  }
}
