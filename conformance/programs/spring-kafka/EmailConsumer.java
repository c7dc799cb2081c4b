import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.EnableKafkaRetryTopic;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.retry.annotation.Backoff;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * A Spring listener that shares its topics and groups with a Naru listener. Each email specifies
 * how many attempts fail, so "17 2" succeeds on the third. Each output line has three tab-separated
 * fields: "tried" or "dead", the email and the topic. The arguments are Spring Boot properties.
 */
public class EmailConsumer {
  @SpringBootConfiguration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableKafkaRetryTopic
  @EnableScheduling
  @Import(EmailConsumer.class)
  static class Application {}

  public static void main(String[] args) {
    SpringApplication application = new SpringApplication(Application.class);
    application.setBannerMode(Banner.Mode.OFF);
    application.run(args);
  }

  @KafkaListener(topics = "email.send", groupId = "email-send-group")
  @RetryableTopic(
      attempts = "5",
      backoff = @Backoff(delay = 100, multiplier = 2),
      dltTopicSuffix = ".dlt")
  public void consume(ConsumerRecord<String, String> record) {
    say("tried", record);
    var header = record.headers().lastHeader("retry_topic-attempts");
    int attempt = header == null ? 1 : ByteBuffer.wrap(header.value()).getInt();
    if (attempt <= Integer.parseInt(record.value().split(" ")[1])) {
      throw new IllegalStateException("not yet");
    }
  }

  @DltHandler
  public void dead(ConsumerRecord<String, String> record) {
    say("dead", record);
  }

  private static void say(String fate, ConsumerRecord<String, String> record) {
    System.out.println(String.join("\t", fate, record.value(), record.topic()));
  }
}
