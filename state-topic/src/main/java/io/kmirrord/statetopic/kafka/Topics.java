// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Describes topics of a cluster, some of which may not exist. Stateless. */
public final class Topics {
    private Topics() {}

    /** Returns an id as it is written to the state topic. */
    public static UUID id(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** As {@link #describe(Admin, Collection, DescribeTopicsOptions)}, within the client's own timeout. */
    public static CompletableFuture<Map<String, TopicDescription>> describe(Admin admin, Collection<String> names) {
        return describe(admin, names, new DescribeTopicsOptions());
    }

    /**
     * Describes topics, by name; those that do not exist are left out. Does not block; completes on the client's thread.
     *
     * @return fails with any other error that the response has for one of the topics
     */
    public static CompletableFuture<Map<String, TopicDescription>> describe(
            Admin admin, Collection<String> names, DescribeTopicsOptions options) {
        return describeEach(admin, names, options).thenApply(described -> {
            described.failed().values().stream().findFirst().ifPresent(problem -> {
                throw new CompletionException(problem);
            });
            return described.found();
        });
    }

    /**
     * Topics that were requested, without those that do not exist.
     *
     * @param failed the errors of the topics that cannot be described; they do not affect the others
     */
    public record Described(Map<String, TopicDescription> found, Map<String, Throwable> failed) {}

    /** As {@link #describe(Admin, Collection, DescribeTopicsOptions)}, but fails only with errors that are not specific to one topic. */
    public static CompletableFuture<Described> describeEach(
            Admin admin, Collection<String> names, DescribeTopicsOptions options) {
        Map<String, CompletableFuture<Object>> answers = new TreeMap<>();
        admin.describeTopics(names, options)
                .topicNameValues()
                .forEach((name, answer) ->
                        answers.put(name, Answers.future(answer).handle(Topics::answer)));
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Described described = new Described(new TreeMap<>(), new TreeMap<>());
                    answers.forEach((name, answer) -> {
                        if (answer.join() instanceof TopicDescription topic) {
                            described.found().put(name, topic);
                        } else if (answer.join() instanceof Throwable problem
                                && !(problem instanceof UnknownTopicOrPartitionException)) {
                            described.failed().put(name, problem);
                        }
                    });
                    return described;
                });
    }

    /** Returns the topic's description or its error. */
    private static Object answer(@Nullable TopicDescription topic, @Nullable Throwable problem) {
        if (topic != null) {
            return topic;
        }
        Throwable cause = problem == null ? new IllegalStateException("no answer") : Problems.unwrap(problem);
        if (cause instanceof UnknownTopicOrPartitionException || Problems.isOfOneItem(cause)) {
            return cause;
        }
        throw new CompletionException(cause);
    }
}
