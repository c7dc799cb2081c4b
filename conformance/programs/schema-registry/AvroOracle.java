import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/** For each line "reader TAB writer", writes the verdict and the reader's canonical text. */
public class AvroOracle {
  public static void main(String[] args) throws Exception {
    var results = new ArrayList<String>();
    for (String line : Files.readAllLines(Path.of(args[0]))) results.add(judge(line.split("\t")));
    Files.write(Path.of(args[1]), results);
  }

  static String judge(String[] pair) {
    Schema reader, writer;
    try {
      reader = new Schema.Parser().parse(pair[0]);
      writer = new Schema.Parser().parse(pair[1]);
    } catch (RuntimeException invalid) {
      return "INVALID";
    }
    try {
      return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getType() + " " + reader;
    } catch (RuntimeException error) {
      // Avro throws if a field's name and aliases match several fields of the writer.
      if (!error.getMessage().contains("matches multiple fields")) throw error;
      return "INCOMPATIBLE " + reader;
    }
  }
}
