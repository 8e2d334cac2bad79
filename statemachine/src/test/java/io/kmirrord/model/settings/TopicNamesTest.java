// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TopicNamesTest {
    private static final TopicNames WEST = new TopicNames("", "west.");

    private static MirrorSettings parse(Map<String, String> more) throws SettingsException {
        Map<String, String> values = new HashMap<>(more);
        values.put("source.profile", "west");
        return MirrorSettings.parse(values);
    }

    @Test
    void aPrefixIsAddedAndTheReverseMappingRemovesIt() throws SettingsException {
        assertThat(parse(Map.of()).topicNames()).isEqualTo(TopicNames.SAME);
        assertThat(parse(Map.of("topic.prefix", "west.")).topicNames()).isEqualTo(WEST);
        assertThat(WEST.local("orders")).contains("west.orders");
        assertThat(WEST.source("west.orders")).contains("orders");

        TopicNames back = parse(WEST.reversed().settings()).topicNames();
        assertThat(back.local("west.orders")).contains("orders");
        assertThat(back.source("orders")).contains("west.orders");
        assertThat(new TopicNames("west.", "dr.").local("west.orders")).contains("dr.orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "north.orders", "west.", "west.__consumer_offsets", "west.state"})
    void someNamesHaveNoCounterpart(String name) {
        TopicNames names = WEST.keeping("state");
        assertThat(names.source(name)).isEmpty();
        assertThat(names.reversed().local(name)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"__consumer_offsets", "__transaction_state", "state"})
    void internalTopicsKeepTheirNames(String name) {
        for (TopicNames names :
                List.of(WEST.keeping("state"), WEST.keeping("state").reversed())) {
            assertThat(names.local(name)).contains(name);
            assertThat(names.source(name)).contains(name);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"_", "__west", ".west", "west/", "we st"})
    void anInvalidPrefixIsRejected(String prefix) {
        for (String key : List.of("topic.prefix", "source.topic.prefix")) {
            assertThatThrownBy(() -> parse(Map.of(key, prefix)))
                    .hasMessageContainingAll(key + ": '" + prefix + "'", "starting with a letter or digit");
        }
    }

    @Test
    void aclSyncIsRejectedWithEitherPrefix() {
        for (String key : List.of("topic.prefix", "source.topic.prefix")) {
            assertThatThrownBy(() ->
                            parse(Map.of(key, "west.", "acls.sync.enabled", "true", "acls.include", "topic;*;*;*;*")))
                    .hasMessageContaining("cannot be combined with " + key + "=west.");
        }
    }
}
