import org.apache.kafka.common.protocol.Errors;

/** Prints the code and the exception class of each Kafka error, one per line. */
public class Exceptions {
  public static void main(String[] arguments) {
    for (Errors error : Errors.values()) {
      if (error != Errors.NONE) System.out.println(error.code() + " " + error.exceptionName());
    }
  }
}
