// Runs topologies in Apache Kafka's TopologyTestDriver. Each input line is a test case in JSON (see
// random-topologies/trial.ts). Each output line has the topology's description and the records of
// every topic. build-steps.ts implements the same functions in TypeScript.
import com.fasterxml.jackson.databind.*;
import java.io.*;
import java.time.*;
import java.util.*;
import java.util.function.BiFunction;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.*;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.*;
import org.apache.kafka.streams.test.TestRecord;

@SuppressWarnings({"unchecked", "rawtypes"})
public class Topologies {
  /** Serializes strings in double quotes, as JSON does. */
  public static class Quoted extends Serdes.WrapperSerde<String> {
    public Quoted() {
      super((topic, text) -> text == null ? null : ('"' + text + '"').getBytes(),
          (topic, bytes) -> bytes == null ? null : new String(bytes, 1, bytes.length - 2));
    }
  }

  public static void main(String[] args) throws IOException {
    var json = new ObjectMapper();
    var lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      Object result;
      try {
        result = run(json.readTree(line), args[0]);
      } catch (RuntimeException error) {
        result = Map.of("error", error + " " + error.getCause());
      }
      System.out.println(json.writeValueAsString(result));
    }
  }

  static Object run(JsonNode trial, String stateDir) {
    var settings = new Properties();
    settings.put("application.id", "app");
    settings.put("bootstrap.servers", "unused:1");
    settings.put("state.dir", stateDir + "/" + UUID.randomUUID());
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Quoted.class);
    settings.put("topology.optimization", trial.get("optimization").asText());
    settings.put("statestore.cache.max.bytes", trial.get("cacheBytes").asText());
    // Otherwise the results of outer joins depend on the wall clock.
    settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
    if (trial.get("isInMemory").asBoolean()) {
      settings.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
    }
    if (trial.findValue("throws") != null) {
      settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
    }
    var builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
    var made = new ArrayList<Object>();
    for (var step : trial.get("steps")) made.add(new Step(builder, trial.get("steps"), made, step).make());
    var topology = builder.build(settings);
    try (var driver = new TopologyTestDriver(topology, settings, Instant.EPOCH)) {
      for (var input : trial.get("inputs")) {
        var headers = new RecordHeaders();
        if (input.has("header")) headers.add("h", input.get("header").asText().getBytes());
        driver.createInputTopic(input.get("topic").asText(), new StringSerializer(), new StringSerializer())
            .pipeInput(new TestRecord<>(input.get("key").textValue(), input.get("value").textValue(),
                headers, input.get("timestamp").asLong()));
      }
      var topics = new TreeMap<String, Object>();
      for (var topic : driver.producedTopicNames()) {
        var output = driver.createOutputTopic(topic, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        topics.put(topic, output.readRecordsToList().stream().map(Topologies::line).toList());
      }
      double dropped = driver.metrics().values().stream()
          .filter(metric -> metric.metricName().name().equals("dropped-records-total"))
          .mapToDouble(metric -> (Double) metric.metricValue()).sum();
      return Map.of("description", topology.describe().toString(), "topics", topics, "dropped", dropped);
    }
  }

  static String line(TestRecord<byte[], byte[]> record) {
    // The timestamp is null if the producer would assign the wall-clock time.
    var line = hex(record.key()) + " " + hex(record.value()) + " " + Objects.requireNonNullElse(record.timestamp(), 0L);
    for (var header : record.headers()) line += " " + header.key() + "=" + hex(header.value());
    return line;
  }

  static String hex(byte[] bytes) {
    return bytes == null ? "null" : HexFormat.of().formatHex(bytes);
  }

  static String text(Object part) {
    return part instanceof Windowed w ? w.key() + "@" + w.window().start() + "-" + w.window().end() : String.valueOf(part);
  }

  static Serde<Object> serde(JsonNode name) {
    if (name.isNumber()) return (Serde) WindowedSerdes.timeWindowedSerdeFrom(String.class, name.asLong());
    return (Serde) switch (name.asText()) {
      case "session" -> WindowedSerdes.sessionWindowedSerdeFrom(String.class);
      case "long" -> Serdes.Long();
      case "json" -> new Quoted();
      default -> Serdes.String();
    };
  }

  record Step(StreamsBuilder builder, JsonNode steps, List<Object> made, JsonNode step) {
    String field(String name) { return step.path(name).textValue(); }
    Duration ms(String name) { return Duration.ofMillis(step.get("windows").get(name).asLong()); }
    <T> T at(String side) { return (T) made.get(step.get(side).asInt()); }
    Serde<Object> valueAt(String side) { return serde(steps.get(step.get(side).asInt()).get("value")); }
    Serde<Object> key() { return serde(step.get("key")); }
    Serde<Object> value() { return serde(step.get("value")); }
    Named named() { return org.apache.kafka.streams.kstream.internals.NamedInternal.with(field("name")); }
    Grouped<Object, Object> grouped() { return Grouped.with(field("name"), key(), value()); }
    boolean isMaterialized() { return step.has("store") || step.path("namesValue").asBoolean(); }

    int hash(Object a, Object b) {
      int result = (text(a) + text(b) + step.get("salt")).hashCode() >>> 1;
      if (step.path("throws").asBoolean() && result % 7 == 0) throw new IllegalArgumentException("injected");
      return result;
    }

    boolean passes(Object a, Object b) { return hash(a, b) % 3 != 0; }
    Object newKey(Object a, Object b) { return hash(a, b) % 11 == 0 ? null : "k" + hash(a, b) % 3; }
    Object newValue(Object a, Object b) { return hash(a, b) % 13 == 0 ? null : mix(a, b); }
    Object mix(Object a, Object b) { return "v" + hash(a, b) % 9973; }
    KeyValue<Object, Object> pair(Object a, Object b) { return KeyValue.pair(newKey(a, b), newValue(a, b)); }

    Materialized stored(Serde key) {
      return step.has("store") ? Materialized.as(field("store")).withKeySerde(key).withValueSerde(value()) : Materialized.with(key, value());
    }

    Object make() {
      var operator = field("operator");
      var consumed = Consumed.with(key(), value()).withName(field("name"));
      if (operator.equals("stream")) return builder.stream(field("topic"), consumed);
      if (operator.equals("table")) return builder.table(field("topic"), consumed, stored(key()));
      if (operator.equals("globalTable")) {
        return step.has("store") ? builder.globalTable(field("topic"), consumed, stored(key())) : builder.globalTable(field("topic"), consumed);
      }
      Object from = at("from");
      if (from instanceof KStream stream) return step.has("other") ? ofTwo(operator, stream) : ofStream(operator, stream);
      if (from instanceof KTable table) return ofTable(operator, table);
      if (from instanceof KGroupedTable groups) return ofGroupedTable(operator, groups);
      if (from instanceof KGroupedStream groups) return ofGroups(operator, groups);
      return ((Map<String, Object>) from).entrySet().stream().filter(each -> each.getKey().endsWith(operator)).findAny().get().getValue();
    }

    Object ofStream(String operator, KStream<Object, Object> from) {
      return switch (operator) {
        case "filter" -> from.filter(this::passes, named());
        case "filterNot" -> from.filterNot(this::passes, named());
        case "peek" -> from.peek((k, v) -> {}, named());
        case "selectKey" -> from.selectKey(this::newKey, named());
        case "map" -> from.map(this::pair, named());
        case "flatMap" -> from.flatMap((k, v) -> List.of(pair(k, v), pair(v, k)), named());
        case "mapValues" -> from.mapValues((k, v) -> newValue(v, k), named());
        case "flatMapValues" -> from.flatMapValues((k, v) -> Arrays.asList(newValue(v, k), newValue(k, v)), named());
        case "split" -> from.split(named()).branch(this::passes, Branched.as("some")).defaultBranch(Branched.as("others"));
        case "repartition" -> from.repartition(Repartitioned.with(key(), value()).withName(field("name")));
        case "toTable" -> from.toTable(named(), stored(key()));
        case "groupBy" -> from.groupBy(this::newKey, grouped());
        case "groupByKey" -> from.groupByKey(grouped());
        case "processValues" -> step.has("name") ? from.processValues(this::valueMapper, named()) : from.processValues(this::valueMapper);
        case "process" -> {
          builder.addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(field("store")), key(), value()));
          yield step.has("name") ? from.process(this::collector, named(), field("store")) : from.process(this::collector, field("store"));
        }
        default -> {
          from.to(field("topic"), Produced.with(key(), value()).withName(field("name")));
          yield null;
        }
      };
    }

    FixedKeyProcessor<Object, Object, Object> valueMapper() {
      return new ContextualFixedKeyProcessor<>() {
        public void process(FixedKeyRecord<Object, Object> record) {
          context().forward(record.withValue(newValue(record.key(), record.value())));
        }
      };
    }

    Processor<Object, Object, Object, Object> collector() {
      return new Processor<>() {
        KeyValueStore<Object, Object> store;

        public void init(ProcessorContext<Object, Object> context) {
          store = context.getStateStore(field("store"));
          context.schedule(Duration.ofMillis(7), PunctuationType.STREAM_TIME, time -> {
            try (var rows = store.all()) {
              rows.forEachRemaining(row -> context.forward(new Record<>(row.key, store.delete(row.key), time)));
            }
          });
        }

        public void process(Record<Object, Object> record) {
          store.put(text(record.key()), newValue(store.get(text(record.key())), record.value()));
        }
      };
    }

    Object ofTwo(String operator, KStream<Object, Object> from) {
      ValueJoiner<Object, Object, Object> joiner = this::mix;
      Object other = at("other");
      var isInner = operator.equals("join");
      if (other instanceof GlobalKTable table) {
        return isInner ? from.join(table, this::newKey, joiner, named()) : from.leftJoin(table, this::newKey, joiner, named());
      }
      if (other instanceof KTable table) {
        var joined = Joined.with(key(), valueAt("from"), null, field("name"));
        return isInner ? from.join(table, joiner, joined) : from.leftJoin(table, joiner, joined);
      }
      KStream<Object, Object> right = at("other");
      if (operator.equals("merge")) return from.merge(right, named());
      var windows = JoinWindows.ofTimeDifferenceAndGrace(ms("beforeMs"), ms("graceMs")).after(ms("afterMs"));
      var joined = StreamJoined.with(key(), valueAt("from"), valueAt("other")).withName(field("name")).withStoreName(field("store"));
      if (isInner) return from.join(right, joiner, windows, joined);
      return operator.equals("leftJoin") ? from.leftJoin(right, joiner, windows, joined) : from.outerJoin(right, joiner, windows, joined);
    }

    Object ofTable(String operator, KTable<Object, Object> from) {
      ValueJoiner<Object, Object, Object> joiner = this::mix;
      ValueMapperWithKey<Object, Object, Object> mapper = (k, v) -> newValue(v, k);
      KTable<Object, Object> other = step.has("other") ? at("other") : null;
      var stored = isMaterialized() ? stored(key()) : null;
      if (step.has("hasForeignKey")) {
        BiFunction<Object, Object, Object> foreignKey = (k, v) -> newKey(v, k);
        TableJoined<Object, Object> joined = TableJoined.as(field("name"));
        return operator.equals("join")
            ? from.join(other, foreignKey, joiner, joined, stored(key()))
            : from.leftJoin(other, foreignKey, joiner, joined, stored(key()));
      }
      return switch (operator) {
        case "filter" -> stored == null ? from.filter(this::passes, named()) : from.filter(this::passes, named(), stored);
        case "filterNot" -> stored == null ? from.filterNot(this::passes, named()) : from.filterNot(this::passes, named(), stored);
        case "mapValues" -> stored == null ? from.mapValues(mapper, named()) : from.mapValues(mapper, named(), stored);
        case "join" -> stored == null ? from.join(other, joiner, named()) : from.join(other, joiner, named(), stored);
        case "leftJoin" -> stored == null ? from.leftJoin(other, joiner, named()) : from.leftJoin(other, joiner, named(), stored);
        case "outerJoin" -> stored == null ? from.outerJoin(other, joiner, named()) : from.outerJoin(other, joiner, named(), stored);
        case "groupBy" -> from.groupBy(this::pair, grouped());
        case "suppress" -> from.suppress((Suppressed) Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()).withName(field("name")));
        default -> from.toStream(named());
      };
    }

    Object ofGroupedTable(String operator, KGroupedTable<Object, Object> from) {
      if (operator.equals("count")) return from.count(named(), stored(key()));
      if (operator.equals("reduce")) return from.reduce(this::mix, this::newValue, named(), stored(key()));
      return from.<Object>aggregate(() -> "", (k, v, sum) -> mix(sum, v), (k, v, sum) -> newValue(sum, v), named(), stored(key()));
    }

    Object ofGroups(String operator, KGroupedStream<Object, Object> from) {
      var windows = step.path("windows");
      var stored = stored(Serdes.String());
      Aggregator<Object, Object, Object> add = (k, v, sum) -> mix(sum, v);
      if (windows.isMissingNode()) {
        if (operator.equals("count")) return isMaterialized() ? from.count(named(), stored) : from.count(named());
        return operator.equals("reduce") ? from.reduce(this::newValue, named(), stored) : from.aggregate(() -> "", add, named(), stored);
      }
      if (windows.has("inactivityGapMs")) {
        var sessions = from.windowedBy(SessionWindows.ofInactivityGapAndGrace(ms("inactivityGapMs"), ms("graceMs")));
        if (operator.equals("count")) return isMaterialized() ? sessions.count(named(), stored) : sessions.count(named());
        return operator.equals("reduce") ? sessions.reduce(this::newValue, named(), stored) : sessions.aggregate(() -> "", add, add::apply, named(), stored);
      }
      var timed = windows.has("sizeMs")
          ? from.windowedBy(TimeWindows.ofSizeAndGrace(ms("sizeMs"), ms("graceMs")).advanceBy(ms("advanceMs")))
          : from.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ms("differenceMs"), ms("graceMs")));
      if (operator.equals("count")) return isMaterialized() ? timed.count(named(), stored) : timed.count(named());
      return operator.equals("reduce") ? timed.reduce(this::newValue, named(), stored) : timed.aggregate(() -> "", add, named(), stored);
    }
  }
}
