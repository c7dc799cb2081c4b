import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Arrays;

/**
 * Runs Kafka's tools sequentially in one JVM, which avoids repeated startup and JIT warm-up.
 * A line of input is a class and its arguments. A line "done" follows the tool's output.
 */
public class WarmTools {
  public static void main(String[] none) throws Exception {
    var lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      String[] fields = line.split(" ");
      Object arguments = Arrays.copyOfRange(fields, 1, fields.length);
      Class.forName(fields[0]).getMethod("main", String[].class).invoke(null, arguments);
      System.out.println("done");
    }
  }
}
