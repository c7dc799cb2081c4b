import java.io.File;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/** Test process: acquires a lock like a Java broker, prints the result, and waits to be killed. */
public class HoldLock {
    public static void main(String[] arguments) throws Exception {
        FileChannel channel = FileChannel.open(
            new File(arguments[0]).toPath(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        System.out.println(channel.tryLock() == null ? "refused" : "held");
        Thread.sleep(60_000);
    }
}
