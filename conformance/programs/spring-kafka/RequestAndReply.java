import java.time.Duration;
import java.util.Scanner;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.requestreply.ReplyingKafkaTemplate;
import org.springframework.messaging.handler.annotation.SendTo;

/**
 * Replies to requests on the topic to-spring, and sends each line of standard input as a request to
 * the topic to-naru. Prints each reply or error. The first argument is the bootstrap server.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class RequestAndReply {
  public static void main(String[] args) throws Exception {
    SpringApplication application = new SpringApplication(RequestAndReply.class);
    application.setBannerMode(Banner.Mode.OFF);
    try (var context =
            application.run(
                "--spring.kafka.bootstrap-servers=" + args[0],
                "--spring.kafka.consumer.auto-offset-reset=earliest",
                "--logging.level.root=error");
        var questions = new Scanner(System.in)) {
      ReplyingKafkaTemplate<?, ?, ?> template = context.getBean(ReplyingKafkaTemplate.class);
      while (questions.hasNextLine()) System.out.println(ask(template, questions.nextLine()));
    }
  }

  @SuppressWarnings("unchecked")
  private static String ask(ReplyingKafkaTemplate<?, ?, ?> template, String question)
      throws InterruptedException {
    var asking = (ReplyingKafkaTemplate<String, String, String>) template;
    var request = new ProducerRecord<String, String>("to-naru", "key", question);
    try {
      return asking.sendAndReceive(request, Duration.ofSeconds(30)).get().value();
    } catch (ExecutionException error) {
      return "error: " + error.getCause().getMessage();
    }
  }

  @KafkaListener(topics = "to-spring", groupId = "spring")
  @SendTo
  public String answer(String question) {
    return question + ", says Spring";
  }

  @Bean
  ReplyingKafkaTemplate<Object, Object, Object> template(
      ProducerFactory<Object, Object> producers, ConsumerFactory<Object, Object> consumers) {
    var properties = new ContainerProperties("spring-replies");
    properties.setGroupId("spring-replies");
    var replies = new KafkaMessageListenerContainer<>(consumers, properties);
    var template = new ReplyingKafkaTemplate<>(producers, replies);
    template.setReplyErrorChecker(
        reply -> {
          var error = reply.headers().lastHeader("kafka_nest-err");
          return error == null ? null : new IllegalStateException(new String(error.value()));
        });
    return template;
  }
}
