import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Set;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.retrytopic.DltStrategy;
import org.springframework.kafka.retrytopic.RetryTopicConfigurationBuilder;
import org.springframework.kafka.retrytopic.SameIntervalTopicReuseStrategy;
import org.springframework.kafka.retrytopic.SuffixingRetryTopicNamesProviderFactory;
import org.springframework.kafka.retrytopic.TopicSuffixingStrategy;

/**
 * Prints Spring's topic and group names for a retry chain. Each input line has these tab-separated
 * fields: attempts, delay, multiplier, maxDelay, the retry topic suffix, the DLT suffix, the DLT
 * suffix for IllegalStateException, and the three strategies.
 *
 * Spring Kafka 3 and 4 use different backoff classes, so they are loaded by reflection.
 */
public class RetryTopicNames {
  public static void main(String[] args) throws Exception {
    // Redirect loggers, which would otherwise write to standard output.
    var output = System.out;
    System.setOut(System.err);
    var operations =
        (KafkaOperations<?, ?>)
            Proxy.newProxyInstance(
                RetryTopicNames.class.getClassLoader(),
                new Class<?>[] {KafkaOperations.class},
                (proxy, method, arguments) -> null);
    var endpoint = new MethodKafkaListenerEndpoint<String, String>();
    endpoint.setGroupId("g");
    var namesOf = new SuffixingRetryTopicNamesProviderFactory();
    for (String line : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
      String[] parts = line.split("\t", -1);
      var builder =
          RetryTopicConfigurationBuilder.newInstance()
              .maxAttempts(Integer.parseInt(parts[0]))
              .retryTopicSuffix(parts[4])
              .dltSuffix(parts[5])
              .setTopicSuffixingStrategy(TopicSuffixingStrategy.valueOf(parts[7]))
              .sameIntervalTopicReuseStrategy(SameIntervalTopicReuseStrategy.valueOf(parts[8]))
              .dltProcessingFailureStrategy(DltStrategy.valueOf(parts[9]));
      if (!parts[6].isEmpty()) {
        builder.dltRoutingRules(Map.of(parts[6], Set.of(IllegalStateException.class)));
      }
      Object backOff =
          backOff(
              Long.parseLong(parts[1]), Double.parseDouble(parts[2]), Long.parseLong(parts[3]));
      for (var method : RetryTopicConfigurationBuilder.class.getMethods()) {
        if (method.getName().equals("customBackoff")) method.invoke(builder, backOff);
      }
      var names = new StringBuilder();
      for (var properties : builder.create(operations).getDestinationTopicProperties()) {
        var provider = namesOf.createRetryTopicNamesProvider(properties);
        names.append(provider.getTopicName("t")).append(' ');
        names.append(provider.getGroupId(endpoint)).append(' ');
      }
      output.println(names.toString().trim());
    }
  }

  /** Creates the backoff policy as Spring's annotations do. */
  private static Object backOff(long delay, double multiplier, long maxDelay) throws Exception {
    try {
      String name = multiplier > 0 ? "ExponentialBackOffPolicy" : "FixedBackOffPolicy";
      var policy =
          new BeanWrapperImpl(Class.forName("org.springframework.retry.backoff." + name));
      policy.setPropertyValue(multiplier > 0 ? "initialInterval" : "backOffPeriod", delay);
      if (multiplier > 0) policy.setPropertyValue("multiplier", multiplier);
      if (multiplier > 0 && maxDelay > delay) policy.setPropertyValue("maxInterval", maxDelay);
      return policy.getWrappedInstance();
    } catch (ClassNotFoundException exception) {
      String fixed = "new org.springframework.util.backoff.FixedBackOff(" + delay + "L)";
      String maximum = maxDelay == 0 ? "" : ".maxDelay(" + duration(maxDelay) + ")";
      String exponential =
          "T(org.springframework.core.retry.RetryPolicy).builder()"
              + (".maxRetries(" + Long.MAX_VALUE + "L).delay(" + duration(delay) + ")")
              + (maximum + ".multiplier(" + multiplier + ").build().getBackOff()");
      var parser = new SpelExpressionParser();
      return parser.parseExpression(multiplier > 0 ? exponential : fixed).getValue();
    }
  }

  private static String duration(long milliseconds) {
    return "T(java.time.Duration).ofMillis(" + milliseconds + "L)";
  }
}
