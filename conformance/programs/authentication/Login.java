import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs the trials of src/security/reauthentication.ts with Kafka's Java client. Reads one trial per
 * line, and prints its outcome.
 */
public final class Login {
    private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
        implements OAuthBearerToken {}

    /** Supplies the configured password as the OAuth token, without parsing it. */
    public static final class GivenToken implements AuthenticateCallbackHandler {
        private String value;

        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            value = (String) entries.get(0).getOptions().get("password");
        }

        public void handle(Callback[] callbacks) {
            long now = System.currentTimeMillis();
            if (callbacks[0] instanceof OAuthBearerTokenCallback tokenCallback) {
                tokenCallback.token(new Token(value, Set.of(), now + 3_600_000, "user", now));
            }
        }

        public void close() {}
    }

    public static void main(String[] unused) {
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> {
            try {
                trial(line.split("\t"));
                System.out.println("ok");
            } catch (Exception error) {
                System.out.println(error + " " + error.getCause());
            }
        });
    }

    private static void trial(String[] args) throws Exception {
        String name = args[0];
        int count = Integer.parseInt(args[7]);
        Map<String, Object> config = configOf(args);
        StringSerializer text = new StringSerializer();
        try (var producer = new KafkaProducer<>(config, text, text)) {
            for (int sent = 0; sent < count; sent++) {
                if (sent > 0) Thread.sleep(100);
                producer.send(new ProducerRecord<>(name, "plain")).get();
            }
        }
        config.putAll(Map.of("transactional.id", name, "group.id", name, "auto.offset.reset", "earliest",
            "isolation.level", "read_committed", "fetch.max.wait.ms", 50));
        try (var producer = new KafkaProducer<>(config, text, text);
             var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "last"));
            producer.flush();
            producer.commitTransaction();
            consumer.subscribe(List.of(name));
            for (int read = 0; read <= count;) read += consumer.poll(Duration.ofSeconds(1)).count();
        }
    }

    private static Map<String, Object> configOf(String[] args) {
        String mechanism = args[2];
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", args[1],
            "ssl.truststore.type", "PEM", "ssl.truststore.location", args[5]));
        if (mechanism.equals("SSL")) {
            config.putAll(Map.of("security.protocol", "SSL", "ssl.keystore.type", "PEM", "ssl.keystore.location", args[6]));
            return config;
        }
        String module = Map.of("PLAIN", "plain.Plain", "OAUTHBEARER", "oauthbearer.OAuthBearer").getOrDefault(mechanism, "scram.Scram");
        String login = "org.apache.kafka.common.security.%sLoginModule required username=\"%s\" password=\"%s\";";
        config.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", mechanism,
            "sasl.jaas.config", login.formatted(module, args[3], args[4])));
        if (mechanism.equals("OAUTHBEARER")) config.put("sasl.login.callback.handler.class", GivenToken.class);
        return config;
    }
}
