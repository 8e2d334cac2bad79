# SPDX-License-Identifier: Apache-2.0
"""Copies rdkafka-input to rdkafka-output exactly once, with librdkafka's transactions.

Arguments: bootstrap servers, and the number of records per transaction. As librdkafka advises for each error, it retries, aborts
and rewinds, or exits. It finishes its transaction on SIGTERM.
"""
import signal
import sys
import time
from collections.abc import Callable

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, Message, Producer

# Keeps a transaction open nearly all the time, so that every move meets one.
WORK_SECONDS = 0.3


def retry(call: Callable[[], None]) -> None:
    while True:
        try:
            return call()
        except KafkaException as failure:
            if not failure.args[0].retriable():
                raise
            print(failure, file=sys.stderr)


def copy(messages: list[Message]) -> None:
    positions = consumer.position(consumer.assignment())
    membership = consumer.consumer_group_metadata()
    producer.begin_transaction()
    for message in messages:
        if message.error():
            raise KafkaException(message.error())
        producer.produce("rdkafka-output", message.value(), partition=message.partition())
    retry(lambda: producer.send_offsets_to_transaction(positions, membership))
    time.sleep(WORK_SECONDS)
    retry(producer.commit_transaction)


def rewind() -> None:
    for partition in consumer.committed(consumer.assignment()):
        if partition.offset < 0:
            partition.offset = OFFSET_BEGINNING
        consumer.seek(partition)


bootstrap, size = sys.argv[1:]
signals: list[int] = []
signal.signal(signal.SIGTERM, lambda number, frame: signals.append(number))
producer = Producer({"bootstrap.servers": bootstrap, "transactional.id": "rdkafka"})
retry(producer.init_transactions)
consumer = Consumer({
    "bootstrap.servers": bootstrap,
    "group.id": "rdkafka",
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
    "session.timeout.ms": 10_000,
})
consumer.subscribe(["rdkafka-input"])
while not signals:
    messages = consumer.consume(int(size), 1)
    if not messages:
        continue
    try:
        copy(messages)
    except KafkaException as failure:
        if not failure.args[0].txn_requires_abort():
            raise
        print(f"aborting: {failure}", file=sys.stderr)
        retry(producer.abort_transaction)
        rewind()
consumer.close()
