import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/**
 * Runs Kafka's StandardAuthorizer and SslPrincipalMapper. Reads one tab-separated step per line, and
 * prints one result line for each. random-acls.ts generates the ACL steps.
 */
public final class Decisions {
    private record Caller(KafkaPrincipal principal, InetAddress clientAddress, String listenerName,
        SecurityProtocol securityProtocol, int requestType, int requestVersion, String clientId,
        int correlationId) implements AuthorizableRequestContext {}

    private static StandardAuthorizer authorizer;

    public static void main(String[] unused) throws Exception {
        BufferedReader steps = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        StringBuilder answers = new StringBuilder();
        for (String line = steps.readLine(); line != null; line = steps.readLine()) {
            answers.append(answer(line.split("\t"))).append('\n');
        }
        System.out.write(answers.toString().getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    private static Object answer(String[] w) throws Exception {
        switch (w[0]) {
            case "begin" -> {
                authorizer = new StandardAuthorizer();
                authorizer.configure(Map.of("super.users", "User:root", "allow.everyone.if.no.acl.found", w[1]));
                authorizer.withPluginMetrics(new PluginMetricsImpl(new Metrics(), Map.of()));
                authorizer.completeInitialLoad();
            }
            case "add" -> authorizer.addAcl(new Uuid(1, Long.parseLong(w[1])), new StandardAcl(
                ResourceType.valueOf(w[2]), w[3], PatternType.valueOf(w[4]), w[5], w[6],
                AclOperation.valueOf(w[7]), AclPermissionType.valueOf(w[8])));
            case "remove" -> authorizer.removeAcl(new Uuid(1, Long.parseLong(w[1])));
            case "ask" -> {
                ResourcePattern resource = new ResourcePattern(ResourceType.valueOf(w[4]), w[5], PatternType.LITERAL);
                Action action = new Action(AclOperation.valueOf(w[3]), resource, 1, false, false);
                return authorizer.authorize(caller(w), List.of(action)).get(0);
            }
            case "any" -> {
                return authorizer.authorizeByResourceType(caller(w), AclOperation.WRITE, ResourceType.TOPIC);
            }
            default -> {
                return mapped(new X500Principal(HexFormat.of().parseHex(w[1])).getName(), w[2]);
            }
        }
        return "";
    }

    private static Caller caller(String[] w) throws Exception {
        String[] typeAndName = w[1].split(":", 2);
        KafkaPrincipal principal = new KafkaPrincipal(typeAndName[0], typeAndName[1]);
        return new Caller(principal, InetAddress.getByName(w[2]), "", SecurityProtocol.SSL, 0, 0, "", 0);
    }

    private static String mapped(String name, String rules) {
        try {
            return SslPrincipalMapper.fromRules(rules).getName(name);
        } catch (java.io.IOException noRule) {
            return "no rule";
        }
    }
}
