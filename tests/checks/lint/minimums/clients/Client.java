// SPDX-License-Identifier: MIT
// The Apache Kafka Java client for measure.py.
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Client {
  // poll(Duration) was added in 2.0, and poll(long) was removed in 4.0.
  static ConsumerRecords<?, ?> poll(KafkaConsumer<?, ?> consumer) throws Exception {
    try {
      Method poll = KafkaConsumer.class.getMethod("poll", Duration.class);
      return (ConsumerRecords<?, ?>) poll.invoke(consumer, Duration.ofMinutes(1));
    } catch (NoSuchMethodException e) {
      return (ConsumerRecords<?, ?>) KafkaConsumer.class.getMethod("poll", long.class).invoke(consumer, 60000L);
    }
  }

  public static void main(String[] args) throws Exception {
    String topic = args[1];
    Properties settings = new Properties();
    settings.put("bootstrap.servers", args[0]);
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, args[2])).get();
    }

    settings.put("group.id", topic);
    settings.put("auto.offset.reset", "earliest");
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      Object value = poll(consumer).iterator().next().value();
      consumer.commitSync();
      System.out.println("consumed " + value);
    }
  }
}
