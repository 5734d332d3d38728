// SPDX-License-Identifier: MIT
// A producer for kparse conform, with Kafka's Java client on the class path.
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

public class Producer {
  static void report(int number, Exception error) {
    System.out.println(error == null ? "ok " + number : "error " + number + " " + error);
  }

  public static void main(String[] args) throws InterruptedException {
    Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "request.timeout.ms", 4000);
    int count = Integer.parseInt(args[2]);
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < count; ++i) {
        int number = i;
        if (number == count - 1) producer.flush();
        try {
          producer.send(new ProducerRecord<>(args[1], String.valueOf(number)), (where, error) -> report(number, error));
        } catch (KafkaException error) {
          report(number, error);
        }
        Thread.sleep(50);
      }
    }
  }
}
