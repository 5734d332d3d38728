// SPDX-License-Identifier: MIT
// The franz-go client for measure.py.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/twmb/franz-go/pkg/kgo"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	broker, topic, value := os.Args[1], os.Args[2], os.Args[3]
	ctx := context.Background()
	client, err := kgo.NewClient(kgo.SeedBrokers(broker), kgo.ConsumerGroup(topic), kgo.ConsumeTopics(topic))
	check(err)
	defer client.Close()
	check(client.ProduceSync(ctx, &kgo.Record{Topic: topic, Value: []byte(value)}).FirstErr())

	fetches := client.PollRecords(ctx, 1)
	for _, failure := range fetches.Errors() {
		check(failure.Err)
	}
	record := fetches.RecordIter().Next()
	check(client.CommitRecords(ctx, record))
	fmt.Println("consumed", string(record.Value))
}
