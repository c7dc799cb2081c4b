import org.apache.kafka.common.protocol.ApiKeys;

/** Prints the key and the highest stable version of each API in the kafka-clients jar. */
public class ApiVersions {
    public static void main(String[] args) throws Exception {
        for (ApiKeys api : ApiKeys.values()) System.out.println(api.id + " " + stableVersion(api));
    }

    static Object stableVersion(ApiKeys api) throws Exception {
        try {
            return ApiKeys.class.getMethod("latestVersion", boolean.class).invoke(api, false);
        } catch (NoSuchMethodException noUnstableVersions) {
            return api.latestVersion();
        }
    }
}
