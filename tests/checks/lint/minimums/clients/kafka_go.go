// SPDX-License-Identifier: MIT
// The kafka-go client for measure.py.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	kafka "github.com/segmentio/kafka-go"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	brokers, topic, value := os.Args[1:2], os.Args[2], os.Args[3]
	ctx := context.Background()
	writer := kafka.NewWriter(kafka.WriterConfig{Brokers: brokers, Topic: topic, BatchSize: 1})
	check(writer.WriteMessages(ctx, kafka.Message{Value: []byte(value)}))
	check(writer.Close())

	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: brokers, Topic: topic, GroupID: topic, MaxBytes: 1 << 20})
	record, err := reader.FetchMessage(ctx)
	check(err)
	check(reader.CommitMessages(ctx, record))
	check(reader.Close())
	fmt.Println("consumed", string(record.Value))
}
