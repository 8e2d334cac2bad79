// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.permission.AclList;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statetopic.permission.Authorizer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class JournalAccessTest {
    private static Optional<String> missing(Map<String, String> settings, Predicate<Grant> isDenied) {
        Authorizer authorizer = new Authorizer() {
            @Override
            public Optional<Set<Grant>> denied(Map<String, Object> client, Set<Grant> tests) {
                return Optional.of(tests.stream().filter(isDenied).collect(Collectors.toSet()));
            }

            @Override
            public Optional<AclList> topicAcls(Map<String, Object> client) {
                return Optional.empty();
            }
        };
        Map<String, String> config = new HashMap<>(settings);
        config.put("source.profile", "west");
        return new JournalAccess("m", authorizer)
                .missing(MirrorSettings.usable(config).orElseThrow(), Set.of("app"), Map.of(), Map.of());
    }

    @Test
    void oneMessageHasTheCommandsForBothClusters() {
        assertThat(missing(Map.of(), _ -> true).orElseThrow())
                .contains(
                        "--topic __transaction_state --topic __consumer_offsets",
                        "--resource-pattern-type prefixed --topic __mirror_journal.",
                        "--operation Delete --group '*'");
    }

    @Test
    void aclsOnTheMirrorsOwnJournalAndGroupsAreEnough() {
        Set<String> granted = Set.of("__transaction_state", "__consumer_offsets", "__mirror_journal.m", "app");
        assertThat(missing(Map.of(), test -> !granted.contains(test.resource().name())))
                .isEmpty();
    }

    @Test
    void aMirrorThatSyncsNoGroupNeedsNoPermissionOnGroups() {
        assertThat(missing(Map.of("groups.exclude", ".*"), _ -> true).orElseThrow())
                .doesNotContain("--group");
    }
}
