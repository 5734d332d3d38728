// SPDX-License-Identifier: MIT
// Starts a broker with a topic, and then reads each partition named on standard input with a new Java consumer.
// For each, it prints "@@" and the records that the application gets, as KEY:NUMBER_OF_HEADERS.
import java.io.*;
import java.time.Duration;
import java.util.*;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.*;
import org.xerial.snappy.SnappyError;

public class RealReaders {
  static String read(String address, TopicPartition partition) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", address, "fetch.max.wait.ms", 10, "enable.metrics.push", false);
    var keys = new ArrayList<String>();
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      // An application that catches the exception and polls again shows whether the consumer ever gets further.
      for (int failures = 0; failures < 5 && !keys.contains("after:0"); ) {
        try {
          for (var record : consumer.poll(Duration.ofMillis(100)))
            keys.add(record.key() + ":" + record.headers().toArray().length);
        } catch (RuntimeException | SnappyError e) {
          failures++;
        }
      }
    }
    return String.join(" ", keys);
  }

  // The arguments are the broker's properties file, its address, the topic and its number of partitions.
  public static void main(String[] arguments) {
    try {
      String[] format = {"format", "--config", arguments[0], "--cluster-id", "AAAAAAAAAAAAAAAAAAAAAg"};
      StorageTool.execute(format, System.err);
      new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(arguments[0])), Time.SYSTEM).startup();
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[1]))) {
        admin.createTopics(List.of(new NewTopic(arguments[2], Integer.parseInt(arguments[3]), (short) 1))).all().get();
      }
      System.out.println("@@");
      var input = new BufferedReader(new InputStreamReader(System.in));
      for (String line; (line = input.readLine()) != null; )
        System.out.println("@@ " + read(arguments[1], new TopicPartition(arguments[2], Integer.parseInt(line))));
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }
}
