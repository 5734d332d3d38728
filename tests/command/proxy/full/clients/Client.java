// SPDX-License-Identifier: MIT
// The Java client. clients.py describes its arguments and commands.

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Client {
    private final String topic;
    private final String idempotence;
    private final Map<String, Object> common = new HashMap<>();
    private KafkaProducer<String, String> producer;
    private KafkaProducer<String, String> transactional;
    private KafkaConsumer<String, String> consumer;

    Client(String[] arguments) {
        topic = arguments[0];
        idempotence = arguments[1];
        common.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        common.put("client.id", topic);
        common.put("enable.metrics.push", false);
        if (arguments.length > 2) {
            String module = arguments[2].equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
            common.put("security.protocol", "SASL_PLAINTEXT");
            common.put("sasl.mechanism", arguments[2]);
            common.put("sasl.jaas.config", String.format(
                "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";",
                module, arguments[3], arguments[4]));
        }
    }

    private Map<String, Object> with(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(common);
        settings.putAll(more);
        return settings;
    }

    private KafkaProducer<String, String> newProducer(Map<String, Object> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    private void send(KafkaProducer<String, String> sender, List<String> values) throws Exception {
        List<Future<?>> results = new ArrayList<>();
        for (String value : values) results.add(sender.send(new ProducerRecord<>(topic, value)));
        for (Future<?> result : results) result.get();
    }

    private void transaction(List<String> values, boolean commit) throws Exception {
        if (transactional == null) {
            transactional = newProducer(Map.of("transactional.id", topic));
            transactional.initTransactions();
        }
        transactional.beginTransaction();
        send(transactional, values);
        if (commit) transactional.commitTransaction();
        else transactional.abortTransaction();
    }

    private List<String> consume(int count) {
        if (consumer == null) {
            consumer = new KafkaConsumer<>(
                with(Map.of("group.id", topic, "auto.offset.reset", "earliest", "enable.auto.commit", false,
                            "isolation.level", "read_committed")),
                new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(topic));
        }
        List<String> values = new ArrayList<>();
        while (values.size() < count) consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
        consumer.commitSync();
        return values;
    }

    private List<String> run(String command, List<String> words) throws Exception {
        switch (command) {
            case "produce" -> {
                if (producer == null) producer = newProducer(Map.of("enable.idempotence", idempotence));
                send(producer, words);
            }
            case "commit", "abort" -> transaction(words, command.equals("commit"));
            case "consume" -> {
                return consume(Integer.parseInt(words.get(0)));
            }
            default -> throw new IllegalArgumentException(command);
        }
        return List.of();
    }

    public static void main(String[] arguments) throws Exception {
        Client client = new Client(arguments);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null; ) {
            List<String> words = List.of(line.split(" "));
            try {
                System.out.println("ok " + String.join(" ", client.run(words.get(0), words.subList(1, words.size()))));
            } catch (ExecutionException | KafkaException failure) {
                failure.printStackTrace();
                System.out.println("error " + Errors.forException(failure).code());
            }
        }
        for (AutoCloseable part : new AutoCloseable[] {client.producer, client.transactional, client.consumer}) {
            if (part != null) part.close();
        }
    }
}
