// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request.CreateTopic;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates destination topics that match their source topics. Stateless; blocks. */
final class TopicCreation {
    private static final Logger LOG = LoggerFactory.getLogger(TopicCreation.class);

    private static final String INVALID_CONFIG = Errors.INVALID_CONFIG.name();
    /** A period at the end of a sentence is not part of a key either. */
    private static final Pattern NOT_IN_A_KEY = Pattern.compile("[^\\w.-]+|[.](?!\\w)");

    private TopicCreation() {}

    /** Creates topics concurrently. Returns why some cannot be created, by name. */
    static Map<String, String> create(ControllerCalls controller, Collection<CreateTopic> requests) {
        Map<String, String> failed = new TreeMap<>();
        send(requests, request -> logged(request, controller.createTopic(request)))
                .forEach((request, problem) -> failed.put(request.name(), text(request, problem)));
        return failed;
    }

    private static CompletableFuture<?> logged(CreateTopic request, CompletableFuture<?> creation) {
        return creation.whenComplete((written, failure) -> {
            if (failure == null) {
                LOG.info("{} is there with the source's id, configs {}", request.name(), request.configs());
            } else if (!withoutRefused(request.configs(), Problems.unwrap(failure))
                    .equals(request.configs())) {
                LOG.warn(
                        "creating {} without the configs that are invalid on the destination: {}",
                        request.name(),
                        Problems.unwrap(failure).getMessage());
            }
        });
    }

    /**
     * Result of {@link #validate}.
     *
     * @param failed why topics could not be created, by name
     * @param untested topics that would be replaced
     */
    record Validation(Map<String, String> failed, Set<String> untested) {}

    /**
     * Computes the result that {@link #create} would return, and creates nothing.
     *
     * @param replaced topics whose name is taken by an empty topic, which the start would delete
     */
    static Validation validate(ControllerCalls controller, Collection<CreateTopic> requests, Set<String> replaced) {
        Validation result = new Validation(new TreeMap<>(), new TreeSet<>());
        send(requests, controller::validateTopic).forEach((request, problem) -> {
            ErrorCode code = problem instanceof BridgeException refusal ? refusal.code() : null;
            if (code == ErrorCode.EXISTS && replaced.contains(request.name())) {
                result.untested().add(request.name());
            } else {
                result.failed().put(request.name(), text(request, problem));
            }
        });
        return result;
    }

    /** Repeats each request without the configs that the controller rejects. Returns the requests that fail regardless. */
    private static Map<CreateTopic, Throwable> send(
            Collection<CreateTopic> requests, Function<CreateTopic, CompletableFuture<?>> call) {
        Map<CreateTopic, Throwable> failed = new LinkedHashMap<>();
        List<CreateTopic> left = List.copyOf(requests);
        while (!left.isEmpty()) {
            Map<CreateTopic, CompletableFuture<?>> requested = new LinkedHashMap<>();
            left.forEach(request -> requested.put(request, call.apply(request)));
            List<CreateTopic> again = new ArrayList<>();
            requested.forEach((request, answer) -> {
                try {
                    await(() -> answer);
                } catch (NoAnswerException e) {
                    Map<String, String> accepted = withoutRefused(request.configs(), e.reason());
                    if (accepted.size() == request.configs().size()) {
                        failed.put(request, e.reason());
                    } else {
                        again.add(with(accepted, request));
                    }
                }
            });
            left = again;
        }
        return failed;
    }

    private static CreateTopic with(Map<String, String> configs, CreateTopic request) {
        return new CreateTopic(
                request.topicId(),
                request.name(),
                request.partitions(),
                request.replicationFactor(),
                request.firstLeaderEpoch(),
                configs,
                request.fence());
    }

    private static String text(CreateTopic request, Throwable problem) {
        if (!(problem instanceof BridgeException refusal)) {
            return String.valueOf(problem.getMessage());
        }
        String text = refusal.code() + ", " + refusal.getMessage();
        if (text.contains(INVALID_CONFIG) && "true".equals(request.configs().get(ConfigSettings.REMOTE_STORAGE))) {
            return text + " The mirror has topic.config.remote.storage.enable=true, which needs"
                    + " remote.log.storage.system.enable=true on all brokers and controllers; enable that, or remove the setting";
        }
        return refusal.code() == ErrorCode.EXISTS
                ? text + ". Stop '" + request.name() + "' in this mirror. "
                        + TopicCheck.replacement(request.fence().mirror(), request.name())
                : text;
    }

    /**
     * Returns the configs without those that the controller named in its rejection, because a value from an older source may no longer be
     * valid. Replication matters more than the config, and the config sync reports the difference.
     */
    static Map<String, String> withoutRefused(Map<String, String> configs, Throwable problem) {
        String text = problem instanceof BridgeException ? String.valueOf(problem.getMessage()) : "";
        int at = text.indexOf(INVALID_CONFIG);
        if (at < 0) {
            return configs;
        }
        Set<String> named = new HashSet<>(Arrays.asList(NOT_IN_A_KEY.split(text.substring(at))));
        named.retainAll(configs.keySet());
        if (named.stream().anyMatch(ConfigSettings::isOfTiering)) {
            // Kafka also names the retention that a local retention exceeds, which must stay. A topic is tiered at its
            // creation or never.
            named.removeIf(key -> !ConfigSettings.isOfTiering(key) || key.equals(ConfigSettings.REMOTE_STORAGE));
        }
        Map<String, String> accepted = new TreeMap<>(configs);
        accepted.keySet().removeIf(named::contains);
        return accepted;
    }
}
