// SPDX-License-Identifier: MIT

// The franz-go client. clients.py describes its arguments and commands.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

var (
	ctx                               = context.Background()
	topic                             = os.Args[1]
	producer, transactional, consumer *kgo.Client
)

func connect(options ...kgo.Opt) *kgo.Client {
	options = append(options,
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.ClientID(topic),
		kgo.MetadataMinAge(100*time.Millisecond),
		kgo.FetchMaxWait(500*time.Millisecond),
		kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelWarn, nil)))
	if login := os.Args[3:]; len(login) > 0 && login[0] == "PLAIN" {
		options = append(options, kgo.SASL(plain.Auth{User: login[1], Pass: login[2]}.AsMechanism()))
	} else if len(login) > 0 {
		options = append(options, kgo.SASL(scram.Auth{User: login[1], Pass: login[2]}.AsSha256Mechanism()))
	}
	client, err := kgo.NewClient(options...)
	if err != nil {
		log.Fatal(err)
	}
	return client
}

func send(client *kgo.Client, values []string) error {
	var records []*kgo.Record
	for _, value := range values {
		records = append(records, &kgo.Record{Topic: topic, Value: []byte(value)})
	}
	return client.ProduceSync(ctx, records...).FirstErr()
}

func produce(values []string) error {
	if producer == nil && os.Args[2] == "true" {
		producer = connect()
	} else if producer == nil {
		producer = connect(kgo.DisableIdempotentWrite())
	}
	return send(producer, values)
}

func transaction(values []string, commit bool) error {
	if transactional == nil {
		transactional = connect(kgo.TransactionalID(topic))
	}
	if err := transactional.BeginTransaction(); err != nil {
		return err
	}
	if err := send(transactional, values); err != nil {
		return err
	}
	return transactional.EndTransaction(ctx, kgo.TransactionEndTry(commit))
}

func consume(count int) ([]string, error) {
	if consumer == nil {
		consumer = connect(kgo.ConsumerGroup(topic), kgo.ConsumeTopics(topic), kgo.DisableAutoCommit(),
			kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	}
	var values []string
	for len(values) < count {
		fetches := consumer.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return nil, err
		}
		fetches.EachRecord(func(record *kgo.Record) { values = append(values, string(record.Value)) })
	}
	return values, consumer.CommitUncommittedOffsets(ctx)
}

func run(command string, words []string) ([]string, error) {
	switch command {
	case "produce":
		return nil, produce(words)
	case "commit", "abort":
		return nil, transaction(words, command == "commit")
	case "consume":
		count, err := strconv.Atoi(words[0])
		if err != nil {
			return nil, err
		}
		return consume(count)
	}
	return nil, fmt.Errorf("unknown command %s", command)
}

func main() {
	input := bufio.NewScanner(os.Stdin)
	input.Buffer(nil, 1<<24)
	for input.Scan() {
		words := strings.Fields(input.Text())
		values, err := run(words[0], words[1:])
		var kafkaError *kerr.Error
		if err == nil {
			fmt.Println("ok", strings.Join(values, " "))
		} else if errors.As(err, &kafkaError) {
			fmt.Println("error", kafkaError.Code)
		} else {
			log.Fatal(err)
		}
	}
	for _, client := range []*kgo.Client{producer, transactional, consumer} {
		if client != nil {
			client.Close()
		}
	}
}
