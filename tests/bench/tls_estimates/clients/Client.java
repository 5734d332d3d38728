// SPDX-License-Identifier: MIT
// The Java client. record.py describes the arguments.
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

public class Client {
  public static void main(String[] args) throws Exception {
    var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", args[0], "security.protocol", "SSL",
        "ssl.truststore.type", "PEM", "ssl.truststore.location", "ca.pem"));
    for (int i = 3; i < args.length; i++) settings.put(args[i].split("=")[0], args[i].split("=")[1]);
    if (args[2].equals("consume")) {
      var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
      consumer.subscribe(List.of(args[1]));
      while (true) consumer.poll(Duration.ofSeconds(1));
    }
    int[] load = Arrays.stream(args[2].split(",")).mapToInt(Integer::parseInt).toArray();
    var random = new Random(1);
    var text = new byte[2 * load[3] + 100_000];
    for (int i = 0; i < text.length; i++) text[i] = (byte) ('a' + random.nextInt(16));
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
    boolean transactional = settings.containsKey("transactional.id");
    if (transactional) producer.initTransactions();
    while (true) {
      if (transactional) producer.beginTransaction();
      for (int i = 0; i < load[0]; i++) {
        int size = (int) (load[2] * Math.pow((double) load[3] / load[2], random.nextDouble()));
        int start = random.nextInt(text.length - size);
        producer.send(new ProducerRecord<>(args[1], "" + start, Arrays.copyOfRange(text, start, start + size)));
      }
      if (transactional) producer.commitTransaction();
      Thread.sleep(load[1]);
    }
  }
}
