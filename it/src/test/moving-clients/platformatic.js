// SPDX-License-Identifier: Apache-2.0
// Reads a topic from its start with @platformatic/kafka, and appends each record's offset to a file.
const { appendFileSync } = require('node:fs');
const { Consumer } = require('@platformatic/kafka');

const [bootstrap, topic, ledger] = process.argv.slice(2);

async function consume() {
  const consumer = new Consumer({ groupId: 'platformatic', clientId: 'platformatic', bootstrapBrokers: [bootstrap] });
  for await (const message of await consumer.consume({ topics: [topic], mode: 'earliest' })) {
    appendFileSync(ledger, `${message.offset}\n`);
  }
}

consume();
