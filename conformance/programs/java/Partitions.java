import java.security.MessageDigest;
import java.util.HexFormat;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;

/**
 * Partitions random keys as Kafka's producer does, and prints a digest of the results for each
 * partition count: {@code Partitions <key count> <partition count> ...}.
 * src/clients/naru/random-keys.ts generates the same keys.
 */
public final class Partitions {
    private static int state = 1;

    public static void main(String[] args) throws Exception {
        int keyCount = Integer.parseInt(args[0]);
        byte[][] keys = new byte[keyCount][];
        for (int index = 0; index < keyCount; index++) keys[index] = nextKey();
        for (int at = 1; at < args.length; at++) {
            int partitionCount = Integer.parseInt(args[at]);
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (byte[] key : keys) {
                digest.update((byte) BuiltInPartitioner.partitionForKey(key, partitionCount));
            }
            System.out.println(HexFormat.of().formatHex(digest.digest()));
        }
    }

    private static int next() {
        state ^= state << 13;
        state ^= state >>> 17;
        state ^= state << 5;
        return state;
    }

    private static byte[] nextKey() {
        int length = (next() >>> 1) % 100 == 0 ? (next() >>> 1) % 2000 : (next() >>> 1) % 40;
        byte[] key = new byte[length];
        for (int at = 0; at < length; at++) key[at] = (byte) next();
        return key;
    }
}
