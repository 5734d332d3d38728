// SPDX-License-Identifier: MIT

// Prepares and inspects the cluster: admin BROKER COMMAND NAME. A topic has one partition, on brokers 1 and 2.
//
//	create TOPIC     creates it, with broker 1 as its leader
//	move TOPIC       makes broker 2 its leader
//	committed TOPIC  prints the offset that the group of the same name has committed, or -1
//	endpoints TOPIC  after a move, prints the address of broker 2 in each kind of response that names it
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

var (
	ctx    = context.Background()
	topic  = os.Args[3]
	client *kgo.Client
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func check(code int16) {
	must(0, kerr.ErrorForCode(code))
}

func describe(broker int) *kmsg.MetadataResponse {
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = []kmsg.MetadataRequestTopic{{Topic: &topic}}
	return must(request.RequestWith(ctx, client.Broker(broker)))
}

func bothAgreeOn(leader int32) bool {
	for _, broker := range []int{1, 2} {
		partitions := describe(broker).Topics[0].Partitions
		if len(partitions) == 0 || partitions[0].Leader != leader {
			return false
		}
	}
	return true
}

func create() {
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = []kmsg.CreateTopicsRequestTopic{{Topic: topic, NumPartitions: -1, ReplicationFactor: -1,
		ReplicaAssignment: []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Replicas: []int32{1, 2}}}}}
	check(must(request.RequestWith(ctx, client)).Topics[0].ErrorCode)
	for !bothAgreeOn(1) {
		time.Sleep(50 * time.Millisecond)
	}
}

func move() {
	reorder := kmsg.NewPtrAlterPartitionAssignmentsRequest()
	reorder.Topics = []kmsg.AlterPartitionAssignmentsRequestTopic{{Topic: topic,
		Partitions: []kmsg.AlterPartitionAssignmentsRequestTopicPartition{{Replicas: []int32{2, 1}}}}}
	check(must(reorder.RequestWith(ctx, client)).Topics[0].Partitions[0].ErrorCode)
	elect := kmsg.NewPtrElectLeadersRequest()
	elect.Topics = []kmsg.ElectLeadersRequestTopic{{Topic: topic, Partitions: []int32{0}}}
	for !bothAgreeOn(2) {
		must(elect.RequestWith(ctx, client))
		time.Sleep(50 * time.Millisecond)
	}
}

func committed() {
	request := kmsg.NewPtrOffsetFetchRequest()
	request.Group = topic
	request.Topics = []kmsg.OffsetFetchRequestTopic{{Topic: topic, Partitions: []int32{0}}}
	response := must(request.RequestWith(ctx, client))
	check(response.ErrorCode)
	fmt.Println(response.Topics[0].Partitions[0].Offset)
}

func endpoints() {
	show := func(api string, node int32, host string, port int32) {
		if node == 2 {
			fmt.Printf("%s %s:%d\n", api, host, port)
		}
	}
	metadata := describe(1)
	for _, broker := range metadata.Brokers {
		show("Metadata", broker.NodeID, broker.Host, broker.Port)
	}
	for _, broker := range must(kmsg.NewPtrDescribeClusterRequest().RequestWith(ctx, client.Broker(1))).Brokers {
		show("DescribeCluster", broker.NodeID, broker.Host, broker.Port)
	}

	// Broker 1 is no longer the leader, so it names the leader (KIP-951) before it looks into the batch.
	batch := kmsg.RecordBatch{Length: 49, Magic: 2, ProducerID: -1}
	produce := kmsg.NewPtrProduceRequest()
	produce.Topics = []kmsg.ProduceRequestTopic{{Topic: topic, TopicID: metadata.Topics[0].TopicID,
		Partitions: []kmsg.ProduceRequestTopicPartition{{Records: batch.AppendTo(nil)}}}}
	for _, broker := range must(produce.RequestWith(ctx, client.Broker(1))).Brokers {
		show("Produce", broker.NodeID, broker.Host, broker.Port)
	}
	fetch := kmsg.NewPtrFetchRequest()
	fetch.Topics = []kmsg.FetchRequestTopic{{Topic: topic, TopicID: metadata.Topics[0].TopicID,
		Partitions: []kmsg.FetchRequestTopicPartition{kmsg.NewFetchRequestTopicPartition()}}}
	fetch.Topics[0].Partitions[0].CurrentLeaderEpoch = 0 // stale; a follower would serve the current one
	fetch.Topics[0].Partitions[0].PartitionMaxBytes = 1
	for _, broker := range must(fetch.RequestWith(ctx, client.Broker(1))).Brokers {
		show("Fetch", broker.NodeID, broker.Host, broker.Port)
	}
}

func main() {
	client = must(kgo.NewClient(kgo.SeedBrokers(os.Args[1]), kgo.ClientID("admin"), kgo.MaxVersions(nil)))
	defer client.Close()
	map[string]func(){"create": create, "move": move, "committed": committed, "endpoints": endpoints}[os.Args[2]]()
}
