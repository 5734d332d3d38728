// SPDX-License-Identifier: MIT
// Lists Kafka's settings, starts a broker, and runs the tools named on standard input, all in one JVM.
// An input line has a class and its arguments. The output has a section, begun by "@@", for the settings and each tool.
import java.io.*;
import java.lang.reflect.InvocationTargetException;
import java.util.*;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.*;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.storage.internals.log.LogConfig;

public class RealKafka {
  static Integer status;

  static void list(String owner, Collection<String> names) {
    for (String name : names) System.out.println(owner + " " + name);
  }

  static int run(String tool, String... arguments) throws Exception {
    status = null;
    try {
      Class.forName(tool).getMethod("main", String[].class).invoke(null, (Object) arguments);
    } catch (InvocationTargetException e) {
      if (status == null) {
        System.out.println(e.getCause());
        return 1;
      }
    }
    return status == null ? 0 : status;
  }

  // Gives each tool something to find. The clients stay open on purpose.
  static void prepare(String address) throws Exception {
    Admin admin = Admin.create(Map.of("bootstrap.servers", address));
    NewTopic thin = new NewTopic("thin", 1, (short) 1).configs(Map.of("min.insync.replicas", "2"));
    admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1), thin)).all().get();
    var entity = new ClientQuotaEntity(Map.of("user", "alice", "client-id", "billing"));
    var rate = new ClientQuotaAlteration.Op("producer_byte_rate", 1024.0);
    admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, List.of(rate)))).all().get();
    admin.alterConsumerGroupOffsets("billing", Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(0))).all().get();
    for (int partition = 0; partition < 2; partition++) {
      Map<String, Object> settings =
          Map.of("bootstrap.servers", address, "transactional.id", "open-" + partition, "transaction.timeout.ms", 900000);
      var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", partition, "key", "value")).get();
    }
  }

  public static void main(String[] arguments) {
    try {
      Exit.setExitProcedure((code, message) -> {
        if (status == null) status = code;
        throw new Error("the tool has ended");
      });
      run("kafka.tools.StorageTool", "format", "--config", arguments[0], "--cluster-id", "AAAAAAAAAAAAAAAAAAAAAg");
      new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(arguments[0])), Time.SYSTEM).startup();
      prepare(arguments[1]);
      System.out.println("@@");
      list("java", ProducerConfig.configNames());
      list("java", ConsumerConfig.configNames());
      list("java", AdminClientConfig.configNames());
      list("broker", KafkaConfig.configDef().names());
      list("topic", LogConfig.configNames());
      list("group", GroupConfig.configNames());
      for (String line : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
        String[] words = line.split(" ");
        System.out.println("@@");
        System.out.println("status " + run(words[0], Arrays.copyOfRange(words, 1, words.length)));
      }
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }
}
