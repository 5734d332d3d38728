// SPDX-License-Identifier: MIT
// Fills the broker that record.sh has started. The arguments are its address and its log directory.
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

public class Fill {
  static String address;

  static KafkaProducer<String, String> producer(String name, String value) {
    var config = new HashMap<String, Object>(Map.of("bootstrap.servers", address, "linger.ms", 1000));
    config.put(name, value);
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  static NewTopic topic(String name, int partitions, Map<String, String> config) {
    return new NewTopic(name, partitions, (short) 1).configs(config);
  }

  static void everyCodec() throws Exception {
    for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
      try (var producer = producer("compression.type", codec)) {
        for (int i = 0; i < 4; i++) {
          var record = new ProducerRecord<>("orders", 0, i == 2 ? null : codec + "-" + i,
              i == 3 ? null : "{\"order\":" + i + ",\"city\":\"Zürich\",\"codec\":\"" + codec + "\"}");
          record.headers().add("tenant", (i == 1 ? "south" : "north").getBytes(StandardCharsets.UTF_8));
          if (i == 0) record.headers().add("empty", null);
          producer.send(record);
        }
        producer.send(new ProducerRecord<>("orders", 1, codec, "other partition"));
      }
      if (codec.equals("snappy")) Thread.sleep(4500);  // longer than segment.ms
    }
  }

  static void transactions() throws Exception {
    try (var producer = producer("transactional.id", "payer")) {
      producer.initTransactions();
      for (int i = 0; i < 3; i++) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("pay-ments", "payment-" + i, "debit"));
        producer.send(new ProducerRecord<>("pay-ments", "payment-" + i, "credit"));
        producer.flush();
        if (i == 1) producer.abortTransaction();
        else producer.commitTransaction();
      }
    }
  }

  static void compaction() throws Exception {
    try (var producer = producer("compression.type", "none")) {
      for (int i = 0; i < 12; i++) {
        producer.send(new ProducerRecord<>("prices", i % 3 == 0 ? "single-" + i : "repeated", "price " + i));
        if (i % 4 == 3) producer.flush();
      }
      Thread.sleep(2500);
      producer.send(new ProducerRecord<>("prices", "last", "starts a new segment"));
    }
  }

  static void group() {
    Map<String, Object> config = Map.of("bootstrap.servers", address, "group.id", "billing", "enable.auto.commit", false);
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(100));
      consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(17)));
    }
  }

  public static void main(String[] arguments) throws Exception {
    address = arguments[0];
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
      admin.createTopics(List.of(
          topic("orders", 2, Map.of("segment.ms", "4000")),
          topic("pay-ments", 1, Map.of("message.timestamp.type", "LogAppendTime")),
          topic("prices", 1, Map.of("cleanup.policy", "compact", "segment.ms", "2000", "min.cleanable.dirty.ratio", "0")),
          topic("unused", 1, Map.of()))).all().get();
      var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
      admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice", scram, "made-up"))).all().get();
    }
    compaction();
    everyCodec();
    transactions();
    group();
    while (!Files.readString(Path.of(arguments[1], "cleaner-offset-checkpoint")).contains("prices")) Thread.sleep(200);
  }
}
