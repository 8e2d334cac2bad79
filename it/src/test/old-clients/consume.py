# SPDX-License-Identifier: Apache-2.0
"""Usage: consume.py BOOTSTRAP TOPIC END. Prints the offsets that kafka-python delivers from partition 0 until END."""
import sys

from kafka import KafkaConsumer, TopicPartition

# Its version probe uses requests that Kafka 4 has removed.
consumer = KafkaConsumer(bootstrap_servers=sys.argv[1], api_version=(2, 1))
partition = TopicPartition(sys.argv[2], 0)
consumer.assign([partition])
consumer.seek(partition, 0)
for message in consumer:
    print(message.offset)
    if message.offset + 1 >= int(sys.argv[3]):
        break
