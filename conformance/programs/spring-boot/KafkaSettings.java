import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;

/**
 * Writes the settings that Spring Boot passes to Kafka's clients. Each directory below the argument
 * is the classpath of one application, with its environment in the file "env". The results are
 * "producer.out", "consumer.out" and "streams.out", or "rejected.out".
 */
public class KafkaSettings {
  public static void main(String[] arguments) throws Exception {
    for (File application : new File(arguments[0]).listFiles(File::isDirectory)) {
      Path directory = application.toPath();
      try {
        KafkaProperties kafka = bind(directory);
        write(directory.resolve("producer.out"), kafka.buildProducerProperties());
        write(directory.resolve("consumer.out"), kafka.buildConsumerProperties());
        write(directory.resolve("streams.out"), kafka.buildStreamsProperties());
      } catch (RuntimeException error) {
        Files.writeString(directory.resolve("rejected.out"), error.toString());
      }
    }
  }

  private static KafkaProperties bind(Path directory) throws Exception {
    Map<String, Object> variables = new HashMap<>();
    for (String line : Files.readAllLines(directory.resolve("env"))) {
      variables.put(line.split("=", 2)[0], line.split("=", 2)[1]);
    }
    var classpath =
        new URLClassLoader(
            new URL[] {directory.toUri().toURL()}, KafkaSettings.class.getClassLoader());
    var application = new SpringApplication(new DefaultResourceLoader(classpath), Empty.class);
    application.setBannerMode(Banner.Mode.OFF);
    application.setLogStartupInfo(false);
    application.setEnvironment(
        new StandardEnvironment() {
          @Override
          public Map<String, Object> getSystemEnvironment() {
            return variables;
          }
        });
    try (var context = application.run()) {
      return Binder.get(context.getEnvironment())
          .bindOrCreate("spring.kafka", KafkaProperties.class);
    }
  }

  private static void write(Path file, Map<String, Object> settings) throws Exception {
    Properties properties = new Properties();
    settings.forEach((key, value) -> properties.put(key, textOf(value)));
    try (var out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
  }

  private static String textOf(Object value) {
    if (value instanceof Class<?> type) return type.getName();
    if (value instanceof List<?> list) {
      return String.join(",", list.stream().map(String::valueOf).toList());
    }
    return String.valueOf(value);
  }

  static class Empty {}
}
