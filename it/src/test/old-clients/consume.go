// SPDX-License-Identifier: Apache-2.0
// Usage: consume BOOTSTRAP TOPIC END. Prints the offsets that sarama delivers from partition 0 until END, and its errors.
package main

import (
	"fmt"
	"log"
	"os"
	"strconv"

	"github.com/Shopify/sarama"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	end, err := strconv.ParseInt(os.Args[3], 10, 64)
	check(err)
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Consumer.Return.Errors = true
	consumer, err := sarama.NewConsumer([]string{os.Args[1]}, config)
	check(err)
	partition, err := consumer.ConsumePartition(os.Args[2], 0, 0)
	check(err)
	for {
		select {
		case message := <-partition.Messages():
			fmt.Println(message.Offset)
			if message.Offset+1 >= end {
				return
			}
		case err := <-partition.Errors():
			log.Fatal(err)
		}
	}
}
