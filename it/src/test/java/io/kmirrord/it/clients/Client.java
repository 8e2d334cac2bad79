// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import java.util.Locale;

/** The rows of the table in docs/applications/clients.md. Settings that a row does not name have their default values. */
enum Client {
    JAVA_PRODUCER(Library.JAVA, Role.PRODUCER),
    JAVA_TRANSACTIONS(Library.JAVA, Role.TRANSACTIONS),
    JAVA_CLASSIC(Library.JAVA, Role.CONSUMER, "group.protocol=classic"),
    JAVA_CONSUMER(Library.JAVA, Role.CONSUMER, "group.protocol=consumer"),
    STREAMS_AT_LEAST_ONCE(Library.JAVA, Role.STREAMS, "processing.guarantee=at_least_once"),
    STREAMS_EXACTLY_ONCE(Library.JAVA, Role.STREAMS, "processing.guarantee=exactly_once_v2"),
    CONNECT(Library.JAVA, Role.CONNECT),
    LIBRDKAFKA_PRODUCER(Library.LIBRDKAFKA, Role.PRODUCER, "enable.idempotence=true"),
    LIBRDKAFKA_CLASSIC(Library.LIBRDKAFKA, Role.CONSUMER),
    LIBRDKAFKA_CONSUMER(Library.LIBRDKAFKA, Role.CONSUMER, "group.protocol=consumer"),
    KAFKAJS_PRODUCER(Library.KAFKAJS, Role.PRODUCER),
    KAFKAJS_IDEMPOTENT(Library.KAFKAJS, Role.PRODUCER, "idempotent=true"),
    KAFKAJS_CONSUMER(Library.KAFKAJS, Role.CONSUMER);

    enum Library {
        JAVA,
        LIBRDKAFKA,
        KAFKAJS
    }

    enum Role {
        PRODUCER,
        TRANSACTIONS,
        CONSUMER,
        STREAMS,
        CONNECT
    }

    final Library library;
    final Role role;
    /** Pairs of the form key=value, separated by spaces. */
    final String settings;

    Client(Library library, Role role, String... settings) {
        this.library = library;
        this.role = role;
        this.settings = String.join(" ", settings);
    }

    /** Returns the client id, which is also the name of the group and of the output topic. */
    String id() {
        return "app-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns true if the client reads the topic of {@link #JAVA_PRODUCER}. */
    boolean readsInput() {
        return role == Role.CONSUMER || role == Role.STREAMS;
    }
}
