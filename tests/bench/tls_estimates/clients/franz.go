// SPDX-License-Identifier: MIT
// The franz-go client, with its default settings. record.py describes the arguments.
package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"math"
	"math/rand"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	topic, consume := os.Args[2], os.Args[3] == "consume"
	options := []kgo.Opt{kgo.SeedBrokers(os.Args[1]), kgo.DialTLSConfig(&tls.Config{})} // trusts SSL_CERT_FILE
	if consume {
		options = append(options, kgo.ConsumerGroup(topic), kgo.ConsumeTopics(topic))
	}
	client, err := kgo.NewClient(options...)
	if err != nil {
		panic(err)
	}
	for consume {
		client.PollFetches(context.Background())
	}
	var burst, pause, smallest, largest float64
	fmt.Sscanf(os.Args[3], "%f,%f,%f,%f", &burst, &pause, &smallest, &largest)
	for {
		for i := 0.0; i < burst; i++ {
			value := make([]byte, int(smallest*math.Pow(largest/smallest, rand.Float64())))
			rand.Read(value)
			client.Produce(context.Background(), &kgo.Record{Topic: topic, Key: value[:8], Value: value}, nil)
		}
		time.Sleep(time.Duration(pause) * time.Millisecond)
	}
}
