// SPDX-License-Identifier: MIT
// Kafka's Java clients, driven as tests/command/proxy/full/clients.py describes. The commands are in `obey`.
// The test runs this program twice: as the applications behind the proxy, and as the operator beside it.
import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.*;

public class Actors {
  static final String BROKERS = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
  static final Duration POLL = Duration.ofMillis(100);
  static final Map<String, Writer> writers = new HashMap<>();
  static final Map<String, Reader> readers = new HashMap<>();
  static final Map<String, Integer> rounds = new ConcurrentSkipListMap<>();
  static String role;
  static Admin admin;

  static Map<String, Object> settings(String name) {
    return new HashMap<>(Map.of("bootstrap.servers", BROKERS, "client.id", name, "retry.backoff.max.ms", 200));
  }

  static class Writer {
    final Map<String, Object> settings;
    final boolean transactional;
    KafkaProducer<String, String> producer;

    Writer(String name, String kind) {
      settings = settings(name);
      transactional = kind.equals("transactional");
      settings.put("enable.idempotence", !kind.equals("plain"));
      settings.put("acks", kind.equals("plain") ? "1" : "all");
      settings.put("compression.type", kind.equals("idempotent") ? "gzip" : "none");
      // A write to a partition that a recreation has removed must not hold the producer up for two minutes.
      settings.putAll(Map.of("request.timeout.ms", 5000, "delivery.timeout.ms", 6000, "max.block.ms", 10000));
      if (transactional) settings.put("transactional.id", name);
    }

    void write(List<ProducerRecord<String, String>> records, boolean commit) throws Exception {
      try {
        if (producer == null) {
          producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
          if (transactional) producer.initTransactions();
        }
        if (transactional) producer.beginTransaction();
        for (var result : records.stream().map(producer::send).toList()) result.get();
        if (transactional && commit) producer.commitTransaction();
        if (transactional && !commit) producer.abortTransaction();
      } catch (KafkaException | ExecutionException e) {
        // Some errors after a recreation are fatal to a producer.
        if (producer != null) producer.close(Duration.ZERO);
        producer = null;
        throw e;
      }
    }
  }

  static class Reader {
    final KafkaConsumer<String, String> consumer;

    Reader(String name, String isolation, Map<String, Object> more) {
      var settings = settings(name);
      settings.putAll(Map.of("group.id", name, "enable.auto.commit", false, "auto.offset.reset", "earliest"));
      settings.putAll(Map.of("isolation.level", isolation, "fetch.max.wait.ms", 100, "default.api.timeout.ms", 10000));
      settings.putAll(more);
      consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    List<String> replay(TopicPartition partition) {
      var only = Set.of(partition);
      var values = new ArrayList<String>();
      consumer.assign(only);
      try {
        consumer.seekToBeginning(only);
        long end = consumer.endOffsets(only).get(partition), deadline = System.nanoTime() + 5_000_000_000L;
        while (consumer.position(partition) < end) {
          // A log that has been recreated meanwhile may never reach that end.
          if (System.nanoTime() > deadline) throw new KafkaException("the replay did not reach " + end);
          for (var record : consumer.poll(POLL)) values.add(String.valueOf(record.value()));
        }
        consumer.commitSync();
      } finally {
        consumer.unsubscribe();
      }
      return values;
    }

    List<Long> bounds(TopicPartition partition) {
      var only = Set.of(partition);
      return List.of(consumer.beginningOffsets(only).get(partition), consumer.endOffsets(only).get(partition));
    }

    long offsetAt(TopicPartition partition, long time) {
      var found = consumer.offsetsForTimes(Map.of(partition, time)).get(partition);
      return found == null ? -1 : found.offset();
    }

    long committed(TopicPartition partition) {
      var found = consumer.committed(Set.of(partition)).get(partition);
      return found == null ? -1 : found.offset();
    }
  }

  interface Round {
    /** Returns whether it got any work done. */
    boolean run(Random random) throws Exception;
  }

  static void repeat(String name, long seed, int pauseMs, Round round) {
    rounds.put(name, 0);
    var random = new Random(seed + name.hashCode());
    Callable<Void> loop = () -> {
      while (true) {
        try {
          if (round.run(random)) rounds.merge(name, 1, Integer::sum);
        } catch (Exception e) {
          // The operator may cause errors. The test notices an application that does not recover.
          System.err.println(name + ": " + e);
        }
        Thread.sleep(pauseMs);
      }
    };
    new Thread(new FutureTask<>(loop), name).start();
  }

  static void keepBusy(String topic, long seed) {
    for (String kind : List.of("plain", "idempotent", "transactional")) {
      var writer = new Writer("busy-" + kind, kind);
      writer.settings.put("metadata.max.age.ms", 2000);
      repeat("busy-" + kind, seed, 250, random -> {
        var records = new ArrayList<ProducerRecord<String, String>>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
          String value = random.nextInt(10) == 0 ? null : "value-" + random.nextInt(1_000_000);
          records.add(new ProducerRecord<>(topic, "key-" + random.nextInt(20), value));
        }
        writer.write(records, random.nextInt(4) > 0);
        return true;
      });
    }
    for (String protocol : List.of("classic", "consumer")) {
      String name = "busy-" + protocol, isolation = protocol.equals("classic") ? "read_uncommitted" : "read_committed";
      Map<String, Object> more = Map.of("group.protocol", protocol, "metadata.max.age.ms", 2000);
      var member = new Reader(name, isolation, more).consumer;
      member.subscribe(List.of(topic));
      repeat(name, seed, 200, random -> {
        if (member.poll(POLL).isEmpty()) return false;
        member.commitSync();
        member.committed(member.assignment());
        return true;
      });
    }
    var reader = new Reader("busy-replay", "read_committed", Map.of());
    var first = new TopicPartition(topic, 0);
    repeat("busy-replay", seed, 400, random -> {
      reader.offsetAt(first, System.currentTimeMillis() - random.nextInt(10_000));
      if (random.nextBoolean()) reader.replay(first);
      else reader.bounds(first);
      return true;
    });
  }

  // Only the operator may have one, or it would be in the capture.
  static Admin admin() {
    if (admin == null) admin = Admin.create(settings("operator"));
    return admin;
  }

  static Reader reader(String isolation) {
    return readers.computeIfAbsent(isolation, level -> new Reader(role + "-" + level, level, Map.of()));
  }

  /** A record is KEY:VALUE, and an empty part is null. */
  static ProducerRecord<String, String> record(TopicPartition partition, String text) {
    String[] parts = Arrays.stream(text.split(":", 2)).map(part -> part.isEmpty() ? null : part).toArray(String[]::new);
    return new ProducerRecord<>(partition.topic(), partition.partition(), parts[0], parts[1]);
  }

  static List<?> obey(String command, String topic, List<String> words) throws Exception {
    switch (command) {
      case "keep-busy" -> keepBusy(topic, Long.parseLong(words.get(0)));
      case "rounds" -> {
        return List.copyOf(rounds.entrySet());
      }
      case "create" -> {  // The words name the broker of each partition.
        var replicas = new HashMap<Integer, List<Integer>>();
        for (String broker : words) replicas.put(replicas.size(), List.of(Integer.parseInt(broker)));
        admin().createTopics(List.of(new NewTopic(topic, replicas))).all().get();
      }
      case "delete" -> admin().deleteTopics(List.of(topic)).all().get();
      case "describe" -> {
        var description = admin().describeTopics(List.of(topic)).allTopicNames().get().get(topic);
        return List.of(description.topicId(), description.partitions().size());
      }
      case "grow" -> {
        var total = NewPartitions.increaseTo(Integer.parseInt(words.get(0)));
        admin().createPartitions(Map.of(topic, total)).all().get();
      }
      case "configure" -> {
        var change = new AlterConfigOp(new ConfigEntry(words.get(0), words.get(1)), AlterConfigOp.OpType.SET);
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        admin().incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
      }
      default -> {
        return obey(command, new TopicPartition(topic, Integer.parseInt(words.get(0))), words.subList(1, words.size()));
      }
    }
    return List.of();
  }

  /** The first word of a write is the kind of producer, and that of a read the isolation level. */
  static List<?> obey(String command, TopicPartition partition, List<String> words) throws Exception {
    String first = words.get(0);
    return switch (command) {
      case "write" -> {
        var records = words.stream().skip(1).map(text -> record(partition, text)).toList();
        writers.computeIfAbsent(first, kind -> new Writer(role + "-" + kind, kind)).write(records, true);
        yield List.of();
      }
      case "delete-records" -> {
        admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(Long.parseLong(first)))).all().get();
        yield List.of();
      }
      case "replay" -> reader(first).replay(partition);
      case "bounds" -> reader(first).bounds(partition);
      case "offset-at" -> List.of(reader(first).offsetAt(partition, Long.parseLong(words.get(1))));
      case "committed" -> List.of(reader(first).committed(partition));
      default -> throw new IllegalArgumentException(command);
    };
  }

  public static void main(String[] arguments) {
    role = arguments[0];
    try {
      var input = new BufferedReader(new InputStreamReader(System.in));
      for (String line; (line = input.readLine()) != null; ) {
        var words = List.of(line.split(" "));
        try {
          var reply = new StringJoiner(" ").add("ok");
          var results = obey(words.get(0), words.get(1), words.subList(2, words.size()));
          for (Object result : results) reply.add(result.toString());
          System.out.println(reply);
        } catch (KafkaException | ExecutionException e) {
          System.err.println(line + ": " + e);
          System.out.println("error " + Errors.forException(e).code());
        }
      }
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }
}
