// SPDX-License-Identifier: Apache-2.0
// A KafkaJS application that exits on any failed send. Application.java describes the arguments.
const { appendFileSync } = require('node:fs');
const { setTimeout } = require('node:timers/promises');
const { Kafka } = require('kafkajs');

const [role, bootstrap, name, topic, ledger, ...pairs] = process.argv.slice(2);
const settings = Object.fromEntries(pairs.map((pair) => pair.split('=')).map(([key, value]) => [key, JSON.parse(value)]));
const kafka = new Kafka({ clientId: name, brokers: [bootstrap], ...settings });

async function produce() {
  const producer = kafka.producer(settings);
  await producer.connect();
  for (;;) {
    const value = String(Date.now());
    await producer.send({ topic, messages: [{ key: value, value }] });
    appendFileSync(ledger, `${value}\n`);
    await setTimeout(100);
  }
}

async function consume() {
  const consumer = kafka.consumer({ groupId: name, ...settings });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => appendFileSync(ledger, `${message.value}\n`) });
}

(role === 'producer' ? produce() : consume()).catch((error) => {
  console.error(error);
  process.exit(1);
});
