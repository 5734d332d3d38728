// SPDX-License-Identifier: MIT
// Write REGISTRY_URL OUT: gives known data to real serializers, and saves their bytes and schemas in the folder OUT.
import static java.nio.charset.StandardCharsets.UTF_8;

import com.amazonaws.services.schemaregistry.serializers.GlueSchemaRegistryKafkaSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import io.apicurio.registry.serde.protobuf.ProtobufKafkaSerializer;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.*;
import org.apache.avro.Schema;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.message.BinaryMessageEncoder;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;

public class Write {
  static final String AVRO = """
      {"type":"record","name":"Person","namespace":"shop","fields":[{"name":"name","type":"string"},
       {"name":"age","type":"int"}]}""";
  // The order of the messages differs from that of their names.
  static final String PROTO = """
      syntax = "proto3";
      package zoo;
      message Zebra { string zebra = 1; message Stripe { string stripe = 1; } }
      message Ape { string ape = 1; }
      message Mole { string mole = 1; }
      """;
  static final Map<String, Object> ANN = Map.of("name", "Ann", "age", 41);
  static final ObjectMapper JSON = new ObjectMapper();
  static final List<String> lines = new ArrayList<>();
  static Path schemas;

  static String hex(byte[] bytes) { return bytes == null ? null : HexFormat.of().formatHex(bytes); }

  static void add(String topic, byte[] key, byte[] value, Headers headers, Object data) throws Exception {
    var line = new LinkedHashMap<String, Object>();
    line.put("topic", topic);
    line.put("key", hex(key));
    line.put("value", hex(value));
    line.put("headers", Arrays.stream(headers.toArray()).map(h -> List.of(h.key(), hex(h.value()))).toList());
    if (data != null) line.put("data", data);
    lines.add(JSON.writeValueAsString(line));
  }

  static void add(String topic, byte[] value, Object data) throws Exception {
    add(topic, null, value, new RecordHeaders(), data);
  }

  static GenericData.Record ann() {
    var person = new GenericData.Record(new Schema.Parser().parse(AVRO));
    ANN.forEach(person::put);
    return person;
  }

  /** One of each type of PROTO, with the text "x" in its field. */
  static List<DynamicMessage> animals() throws Exception {
    String field = "field { name: '%s' number: 1 type: TYPE_STRING label: LABEL_OPTIONAL }";
    String text = ("name: 'zoo.proto' syntax: 'proto3' package: 'zoo' message_type { name: 'Zebra' " + field
        + " nested_type { name: 'Stripe' " + field + " } } message_type { name: 'Ape' " + field
        + " } message_type { name: 'Mole' " + field + " }").formatted("zebra", "stripe", "ape", "mole");
    var file = Descriptors.FileDescriptor.buildFrom(
        TextFormat.parse(text, FileDescriptorProto.class), new Descriptors.FileDescriptor[0]);
    var types = new ArrayList<>(file.getMessageTypes());
    types.add(types.get(0).getNestedTypes().get(0));
    return types.stream().map(t -> DynamicMessage.newBuilder(t).setField(t.getFields().get(0), "x").build()).toList();
  }

  static Object dataOf(DynamicMessage animal) {
    return Map.of(animal.getDescriptorForType().getFields().get(0).getName(), "x");
  }

  static <T> void apicurio(String url, String topic, Serializer<T> serializer, T value, Object data, String... settings)
      throws Exception {
    var config = new HashMap<String, Object>(
        Map.of("apicurio.registry.url", url, "apicurio.registry.auto-register", "true"));
    for (int i = 0; i < settings.length; i += 2) config.put("apicurio.registry." + settings[i], settings[i + 1]);
    serializer.configure(config, false);
    var headers = new RecordHeaders();
    add(topic, null, serializer.serialize(topic, headers, value), headers, data);
  }

  static void apicurio(String url) throws Exception {
    String[] prefix = {"headers.enabled", "false"};
    apicurio(url, "apicurio-content-id", new AvroKafkaSerializer<>(), ann(), ANN, "use-id", "contentId");
    apicurio(url, "apicurio-header", new AvroKafkaSerializer<>(), ann(), ANN);
    apicurio(url, "apicurio-avro-json", new AvroKafkaSerializer<>(), ann(), ANN, "avro.encoding", "JSON");
    apicurio(url, "apicurio-prefix", new AvroKafkaSerializer<>(), ann(), ANN, prefix);
    apicurio(url, "apicurio-short-prefix", new AvroKafkaSerializer<>(), ann(), ANN, "headers.enabled", "false",
        "id-handler", "io.apicurio.registry.serde.Legacy4ByteIdHandler");
    for (var animal : animals().subList(0, 3)) {
      String name = animal.getDescriptorForType().getName();
      apicurio(url, "apicurio-header-" + name, new ProtobufKafkaSerializer<>(), animal, dataOf(animal));
      apicurio(url, "apicurio-prefix-" + name, new ProtobufKafkaSerializer<>(), animal, dataOf(animal), prefix);
    }
    for (int id = 1; id <= 11; ++id) {
      byte[] text = URI.create(url + "/ids/globalIds/" + id).toURL().openStream().readAllBytes();
      Files.write(schemas.resolve(id + (text[0] == '{' ? ".avsc" : ".proto")), text);
    }
  }

  /** With a given version id, the serializer makes no request. */
  static void glue(String format, String suffix, String schema, Object value, Object data) throws Exception {
    var id = UUID.fromString("b7b4a7f0-0c96-4e4a-a687-fb5de9ef0c6" + format.length());
    Files.writeString(schemas.resolve(id + suffix), schema);
    for (String compression : List.of("NONE", "ZLIB")) {
      Map<String, Object> config = Map.of("region", "us-east-1", "endpoint", "http://127.0.0.1:9", "dataFormat", format,
          "compression", compression, "schemaName", "s");
      var serializer = new GlueSchemaRegistryKafkaSerializer(AnonymousCredentialsProvider.create(), id, config);
      add("glue-" + format + "-" + compression, serializer.serialize("t", value), data);
    }
  }

  static void avro() throws Exception {
    var single = new BinaryMessageEncoder<>(GenericData.get(), ann().getSchema()).encode(ann());
    add("single-object", Arrays.copyOf(single.array(), single.limit()), ANN);
    for (String codec : List.of("null", "deflate", "snappy", "zstandard")) {
      for (int count : List.of(1, 3)) {
        var out = new ByteArrayOutputStream();
        try (var writer = new DataFileWriter<>(new GenericDatumWriter<>())) {
          writer.setCodec(CodecFactory.fromString(codec)).create(ann().getSchema(), out, new byte[16]);
          for (int i = 0; i < count; ++i) {
            writer.append(ann());
            if (i == 0) writer.sync();
          }
        }
        add("container-" + codec, out.toByteArray(), count == 1 ? ANN : Collections.nCopies(count, ANN));
      }
    }
  }

  static void connect() throws Exception {
    var schema = SchemaBuilder.struct().field("total", Decimal.schema(2))
        .field("day", org.apache.kafka.connect.data.Date.SCHEMA).build();
    var value = new Struct(schema).put("total", new BigDecimal("-19.99"))
        .put("day", Date.from(Instant.parse("2026-01-02T00:00:00Z")));
    var converter = new JsonConverter();
    converter.configure(Map.of(), false);
    add("connect", converter.fromConnectData("t", schema, value), Map.of("total", "-19.99", "day", "2026-01-02"));
  }

  /** Keys and values of one letter, as Avro strings with Confluent's prefix and the id 100. */
  public static class Text extends Serdes.WrapperSerde<String> {
    public Text() {
      super((topic, s) -> s == null ? null
              : ByteBuffer.allocate(7).put((byte) 0).putInt(100).put((byte) 2).put(s.getBytes(UTF_8)).array(),
          (topic, b) -> b == null ? null : new String(b, 6, 1, UTF_8));
    }
  }

  static void streams() throws Exception {
    Files.writeString(schemas.resolve("100.avsc"), "\"string\"");
    var builder = new StreamsBuilder();
    var minute = Duration.ofMinutes(1);
    KStream<String, String> left = builder.stream("left"), right = builder.stream("right");
    left.groupByKey(Grouped.with(new Text(), new Text()))
        .windowedBy(TimeWindows.ofSizeWithNoGrace(minute)).reduce((a, b) -> b)
        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
    left.groupByKey().windowedBy(SessionWindows.ofInactivityGapWithNoGrace(minute)).reduce((a, b) -> b);
    left.outerJoin(right, (a, b) -> "v", JoinWindows.ofTimeDifferenceWithNoGrace(minute));
    KTable<String, String> orders = builder.table("orders"), people = builder.table("people");
    orders.groupBy((k, v) -> KeyValue.pair("k", v)).reduce((a, b) -> b, (a, b) -> a);
    orders.join(people, (String v) -> v, (a, b) -> "v");
    orders.leftJoin(people, (String v) -> v, (a, b) -> "v", TableJoined.as("named"));
    var config = new Properties();
    config.putAll(Map.of("application.id", "app", "default.key.serde", Text.class, "default.value.serde", Text.class,
        "state.dir", Files.createTempDirectory("streams").toString()));
    try (var driver = new TopologyTestDriver(builder.build(), config)) {
      var time = Instant.parse("2026-01-02T03:04:05Z");
      for (String[] in : new String[][] {{"people", "f", "v"}, {"orders", "k", "f"}, {"orders", "k", "v"},
               {"left", "k", "v"}, {"left", "k", "f"}, {"right", "f", "v"}}) {
        time = time.plusSeconds(1);
        driver.createInputTopic(in[0], new Text().serializer(), new Text().serializer()).pipeInput(in[1], in[2], time);
      }
      var bytes = new ByteArrayDeserializer();
      for (String topic : new TreeSet<>(driver.producedTopicNames()))
        for (var record : driver.createOutputTopic(topic, bytes, bytes).readRecordsToList())
          add(topic, record.key(), record.value(), record.headers(), null);
    }
  }

  public static void main(String[] args) throws Exception {
    schemas = Files.createDirectories(Path.of(args[1], "schemas"));
    apicurio(args[0]);
    glue("AVRO", ".avsc", AVRO, ann(), ANN);
    for (var animal : animals()) glue("PROTOBUF", ".proto", PROTO, animal, dataOf(animal));
    avro();
    connect();
    streams();
    Files.write(Path.of(args[1], "records.ndjson"), lines);
    System.exit(0);
  }
}
