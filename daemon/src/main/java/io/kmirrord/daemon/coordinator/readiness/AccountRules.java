// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.ExcludedUsers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the SCRAM users and client quotas that the destination lacks. Blocks. */
record AccountRules(Reads reads) {
    ReadinessItem users() {
        ExcludedUsers excluded = reads.facts.settings().excludedUsers();
        if (excluded.isAll()) {
            return ReadinessItem.of(Risk.ACCEPTED);
        }
        Map<String, List<String>> source = new TreeMap<>();
        source.putAll(
                reads.source(Reads.Permission.CLUSTER, admin -> admin.accounts().users()));
        source.keySet().removeIf(excluded::contains);
        reads.sourceAdmin().accounts().ownUser().ifPresent(source::remove);
        Map<String, List<String>> local = source.isEmpty()
                ? Map.of()
                : reads.destination(
                        Reads.Permission.CLUSTER, parts -> parts.accounts().users());
        List<String> users = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        // Kafka rejects a request that alters two credentials of one user.
        source.forEach((user, mechanisms) -> mechanisms.stream()
                .filter(mechanism -> !local.getOrDefault(user, List.of()).contains(mechanism))
                .forEach(mechanism -> {
                    users.add(user);
                    steps.add(ToolCommands.createUser(user, mechanism));
                }));
        return ReadinessItem.ifAny(Risk.USERS_MISSING, List.of(), users).resolvedBy(steps, Map.of());
    }

    /** Other values are accepted: a quota applies per broker, and the clusters can differ in size. */
    ReadinessItem quotas() {
        Map<String, Map<String, Double>> source = new TreeMap<>();
        source.putAll(reads.source(
                Reads.Permission.CLUSTER_CONFIGS, admin -> admin.accounts().quotas()));
        reads.sourceAdmin().accounts().ownUser().ifPresent(user -> source.remove("user=" + user));
        Map<String, Map<String, Double>> local = source.isEmpty()
                ? Map.of()
                : reads.destination(
                        Reads.Permission.CLUSTER_CONFIGS,
                        parts -> parts.accounts().quotas());
        List<String> entities = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        source.forEach((entity, values) -> {
            String missing = new TreeMap<>(values)
                    .entrySet().stream()
                            .filter(quota -> Double.isFinite(quota.getValue())
                                    && !local.getOrDefault(entity, Map.of()).containsKey(quota.getKey()))
                            .map(quota -> quota.getKey() + "="
                                    + BigDecimal.valueOf(quota.getValue())
                                            .stripTrailingZeros()
                                            .toPlainString())
                            .collect(Collectors.joining(","));
            if (!missing.isEmpty()) {
                entities.add(entity);
                steps.add(ToolCommands.configure(missing, options(entity)));
            }
        });
        return ReadinessItem.ifAny(Risk.QUOTAS_MISSING, List.of(), entities).resolvedBy(steps, Map.of());
    }

    /** Kafka combines only a user with a client id. The user of a certificate contains commas. */
    private static String options(String entity) {
        return Stream.of(entity.split(",(?=client-id=)", 2))
                .map(part -> {
                    String[] typeAndName = part.split("=", 2);
                    String option = Commands.word("--" + typeAndName[0].replace("client-id", "client"));
                    return typeAndName[1].equals("<default>")
                            ? option + "-defaults"
                            : option + " " + Commands.word(typeAndName[1]);
                })
                .collect(Collectors.joining(" "));
    }
}
