// SPDX-License-Identifier: MIT
// The Sarama client for measure.py. SARAMA_VERSION, for example 2.1.0, sets Config.Version.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/IBM/sarama"
)

type handler struct{ stop context.CancelFunc }

func (handler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (handler) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (h handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	record := <-claim.Messages()
	fmt.Println("consumed", string(record.Value))
	session.MarkMessage(record, "")
	session.Commit()
	h.stop()
	return nil
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	brokers, topic, value := os.Args[1:2], os.Args[2], os.Args[3]
	sarama.Logger = log.Default()
	config := sarama.NewConfig()
	config.Producer.Return.Successes = true
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	if version := os.Getenv("SARAMA_VERSION"); version != "" {
		var err error
		config.Version, err = sarama.ParseKafkaVersion(version)
		check(err)
	}

	producer, err := sarama.NewSyncProducer(brokers, config)
	check(err)
	_, _, err = producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(value)})
	check(err)
	check(producer.Close())

	group, err := sarama.NewConsumerGroup(brokers, topic, config)
	check(err)
	ctx, stop := context.WithCancel(context.Background())
	check(group.Consume(ctx, []string{topic}, handler{stop}))
	check(group.Close())
}
