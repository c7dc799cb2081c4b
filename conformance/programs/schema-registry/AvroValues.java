import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.*;
import org.apache.avro.*;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.*;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;

/**
 * Reads a JSON array of {writer, reader, seed, hex}. Without "hex", it first writes a random value.
 * Each result has the data, its value, and its value for the reader unless Avro rejects it.
 * A value that JSON cannot represent is an object {"#": kind, "text": text}.
 */
public class AvroValues {
  static final GenericData DATA = new GenericData().setFastReaderEnabled(false);
  static final HexFormat HEX = HexFormat.of();
  static final int DEPTH_MAX = 7;
  static final Map<String, Conversion<?>> CONVERSIONS = Map.of(
      "decimal", new Conversions.DecimalConversion(),
      "uuid", new Conversions.UUIDConversion(),
      "date", new TimeConversions.DateConversion(),
      "timestamp-millis", new TimeConversions.TimestampMillisConversion());
  static Random random;

  public static void main(String[] args) throws IOException {
    var json = new ObjectMapper();
    var results = new ArrayList<Object>();
    for (JsonNode each : json.readTree(new File(args[0]))) results.add(run(each));
    json.writeValue(new File(args[1]), results);
  }

  static Object run(JsonNode input) throws IOException {
    var writer = new Schema.Parser().parse(input.get("writer").asText());
    var reader = new Schema.Parser().parse(input.get("reader").asText());
    random = new Random(input.get("seed").asLong());
    byte[] bytes = input.has("hex") ? HEX.parseHex(input.get("hex").asText()) : write(writer);
    var result = new HashMap<String, Object>();
    result.put("hex", HEX.formatHex(bytes));
    result.put("value", describe(writer, read(writer, writer, bytes)));
    try {
      result.put("resolved", describe(reader, read(writer, reader, bytes)));
    } catch (AvroTypeException rejection) {
      result.put("rejection", rejection.getMessage());
    }
    return result;
  }

  /** The blocking encoder splits collections into blocks with sizes. */
  static byte[] write(Schema schema) throws IOException {
    var out = new ByteArrayOutputStream();
    var factory = new EncoderFactory().configureBlockSize(64);
    var encoder = random.nextInt(4) == 0 ? factory.blockingBinaryEncoder(out, null) : factory.binaryEncoder(out, null);
    new GenericDatumWriter<>(schema, DATA).write(generate(schema, 0), encoder);
    encoder.flush();
    return out.toByteArray();
  }

  static Object read(Schema writer, Schema reader, byte[] bytes) throws IOException {
    // Avro 1.12.2 rejects a valid collection if the reader's items would need more bytes than remain.
    var padded = Arrays.copyOf(bytes, bytes.length + 4096);
    return new GenericDatumReader<>(writer, reader, DATA).read(null, DecoderFactory.get().binaryDecoder(padded, null));
  }

  static Object generate(Schema schema, int depth) {
    if (conversionOf(schema) != null) return generateLogical(schema);
    int count = depth > DEPTH_MAX ? 0 : random.nextInt(4);
    return switch (schema.getType()) {
      case NULL -> null;
      case BOOLEAN -> random.nextBoolean();
      case INT -> pick(List.of(Integer.MIN_VALUE, Integer.MAX_VALUE, random.nextInt())) >> shift(32);
      case LONG -> pick(List.of(Long.MIN_VALUE, Long.MAX_VALUE, random.nextLong())) >> shift(64);
      case FLOAT -> pick(List.of(Float.NaN, Float.MAX_VALUE, 0.1f, Float.intBitsToFloat(random.nextInt())));
      case DOUBLE -> pick(List.of(-0.0, Double.NEGATIVE_INFINITY, 3.0, Double.longBitsToDouble(random.nextLong())));
      case STRING -> text();
      case BYTES -> ByteBuffer.wrap(random.nextBoolean() ? bytes(count) : new byte[70]);
      case FIXED -> new GenericData.Fixed(schema, bytes(schema.getFixedSize()));
      case ENUM -> new GenericData.EnumSymbol(schema, pick(schema.getEnumSymbols()));
      case UNION -> depth > DEPTH_MAX && schema.isNullable() ? null : generate(pick(schema.getTypes()), depth + 1);
      case ARRAY -> {
        var items = new ArrayList<>();
        while (count-- > 0) items.add(generate(schema.getElementType(), depth + 1));
        yield items;
      }
      case MAP -> {
        var map = new LinkedHashMap<>();
        while (count-- > 0) map.put(text(), generate(schema.getValueType(), depth + 1));
        yield map;
      }
      case RECORD -> {
        var record = new GenericData.Record(schema);
        for (var field : schema.getFields()) record.put(field.pos(), generate(field.schema(), depth + 1));
        yield record;
      }
    };
  }

  static Object generateLogical(Schema schema) {
    var type = schema.getLogicalType();
    if (type.getName().equals("date")) return random.nextInt(-700_000, 2_900_000);
    if (type.getName().equals("timestamp-millis")) return random.nextLong() >> 12 + shift(52);
    Object value = new UUID(random.nextLong(), random.nextLong());
    if (type instanceof LogicalTypes.Decimal decimal) {
      var digits = new BigInteger(random.nextInt(3 * decimal.getPrecision()), random);
      value = new BigDecimal(random.nextBoolean() ? digits : digits.negate(), decimal.getScale());
    }
    return Conversions.convertToRawType(value, schema, type, conversionOf(schema));
  }

  static Object describe(Schema schema, Object value) {
    if (conversionOf(schema) != null) {
      var logical = Conversions.convertToLogicalType(value, schema, schema.getLogicalType(), conversionOf(schema));
      if (logical instanceof Instant instant) return tagged("timestamp", instant.toEpochMilli());
      return logical instanceof BigDecimal decimal ? decimal.toPlainString() : logical.toString();
    }
    var members = new LinkedHashMap<String, Object>();
    return switch (schema.getType()) {
      case NULL, BOOLEAN, INT -> value;
      case STRING, ENUM -> value.toString();
      case LONG -> tagged("long", value);
      case FLOAT, DOUBLE -> tagged("number", ((Number) value).doubleValue());
      case BYTES -> tagged("bytes", HEX.formatHex(((ByteBuffer) value).array()));
      case FIXED -> tagged("bytes", HEX.formatHex(((GenericFixed) value).bytes()));
      case ARRAY -> ((List<?>) value).stream().map(item -> describe(schema.getElementType(), item)).toList();
      case MAP -> {
        ((Map<?, ?>) value).forEach((key, item) -> members.put(key.toString(), describe(schema.getValueType(), item)));
        yield members;
      }
      case RECORD -> {
        for (var field : schema.getFields())
          members.put(field.name(), describe(field.schema(), ((GenericRecord) value).get(field.pos())));
        yield members;
      }
      case UNION -> {
        var branch = schema.getTypes().get(DATA.resolveUnion(schema, value));
        var records = schema.getTypes().stream().filter(type -> type.getType() == Schema.Type.RECORD);
        if (branch.getType() != Schema.Type.RECORD || records.count() == 1) yield describe(branch, value);
        members.put("$type", branch.getFullName());
        ((Map<?, ?>) describe(branch, value)).forEach((key, item) -> members.put((String) key, item));
        yield members;
      }
    };
  }

  static Conversion<?> conversionOf(Schema schema) {
    return schema.getLogicalType() == null ? null : CONVERSIONS.get(schema.getLogicalType().getName());
  }

  static Object tagged(String kind, Object value) {
    return Map.of("#", kind, "text", value.toString());
  }

  static String text() {
    var part = pick(List.of("a", "__proto__", "constructor", "\0\"", "\u00e9", "\ufeff\uc11c", "\ud83d\ude00"));
    return part.repeat(random.nextBoolean() ? 1 : random.nextInt(70));
  }

  static byte[] bytes(int size) {
    var bytes = new byte[size];
    random.nextBytes(bytes);
    return bytes;
  }

  static int shift(int bits) {
    return random.nextInt(4) == 0 ? 0 : random.nextInt(bits);
  }

  static <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }
}
