# SPDX-License-Identifier: Apache-2.0
"""A librdkafka application that exits on any failed send. Application.java describes the arguments."""
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer

role, bootstrap, name, topic, ledger_path, *pairs = sys.argv[1:]
settings = {"bootstrap.servers": bootstrap, "client.id": name, **dict(pair.split("=", 1) for pair in pairs)}
ledger = open(ledger_path, "ab", buffering=0)


def delivered(error, message):
    if error:
        raise KafkaException(error)
    ledger.write(message.value() + b"\n")


if role == "producer":
    producer = Producer(settings)
    while True:
        value = str(time.time_ns() // 1_000_000)
        producer.produce(topic, value, value, on_delivery=delivered)
        producer.poll(0)
        time.sleep(0.1)
else:
    consumer = Consumer({"group.id": name, "auto.offset.reset": "earliest", **settings})
    consumer.subscribe([topic])
    while True:
        message = consumer.poll(1)
        if message is None:
            continue
        if not message.error():
            ledger.write(message.value() + b"\n")
        elif message.error().fatal():
            raise KafkaException(message.error())
        else:
            print(message.error(), file=sys.stderr)
