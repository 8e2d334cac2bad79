// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Applies every event to every state, and compares the result with a golden file. */
final class MatrixTest {
    private static final Path GOLDEN = Path.of("src/test/resources/io/kmirrord/statemachine/matrix.md");

    /** Cell texts by state and event. */
    private static Map<StateName, Map<String, Set<String>>> matrix() {
        Map<StateName, Map<String, Set<String>>> matrix = new EnumMap<>(StateName.class);
        for (PartitionState state : MatrixSamples.states()) {
            Map<String, Set<String>> row = matrix.computeIfAbsent(state.name(), name -> new LinkedHashMap<>());
            for (Event event : MatrixSamples.events(state)) {
                Step step = Machine.step(state, event, new Now(Walk.START_MS, 0.5));
                String text = switch (step.outcome()) {
                    case MOVE ->
                        step.next().name() == state.name()
                                ? "stays"
                                : "→ " + step.next().name();
                    case IGNORE -> "ignored";
                    case REJECT -> "rejected";
                };
                row.computeIfAbsent(event.getClass().getSimpleName(), name -> new TreeSet<>())
                        .add(text);
            }
        }
        return matrix;
    }

    private static String render() {
        StringBuilder text = new StringBuilder();
        matrix().forEach((state, row) -> {
            text.append("### ").append(state).append("\n\n| event | outcome |\n|---|---|\n");
            row.forEach((event, cells) -> {
                if (!List.copyOf(cells).equals(List.of("rejected"))) {
                    text.append("| ").append(event).append(" | ");
                    text.append(String.join(", ", cells)).append(" |\n");
                }
            });
            List<String> rejected = row.entrySet().stream()
                    .filter(cell -> List.copyOf(cell.getValue()).equals(List.of("rejected")))
                    .map(Map.Entry::getKey)
                    .toList();
            text.append("\nCannot happen: ")
                    .append(rejected.isEmpty() ? "nothing" : String.join(", ", rejected))
                    .append(".\n\n");
        });
        return text.toString();
    }

    @Test
    void everyCellMatchesTheGoldenFile() throws IOException {
        String rendered = render();
        if (Boolean.getBoolean("golden.update")) {
            Files.createDirectories(GOLDEN.getParent());
            Files.writeString(GOLDEN, rendered);
        }
        assertThat(rendered)
                .as("run with -Dgolden.update=true after a wanted change")
                .isEqualTo(Files.readString(GOLDEN));
    }

    @Test
    void theSamplesCoverEveryStateAndEvent() {
        Map<StateName, Map<String, Set<String>>> matrix = matrix();
        assertThat(matrix.keySet()).containsExactly(StateName.values());
        int events = (int) Stream.of(Event.class.getDeclaredClasses())
                .filter(Class::isRecord)
                .count();
        assertThat(matrix.values()).allSatisfy(row -> assertThat(row).hasSize(events));
    }

    @Test
    void aLateResultIsIgnoredInEveryState() {
        EffectId late = new EffectId(1, 2, 3);
        for (PartitionState state : MatrixSamples.states()) {
            for (Event event : MatrixSamples.results(late)) {
                Step step = Machine.step(state, event, new Now(Walk.START_MS, 0.5));
                assertThat(step.outcome()).as("%s %s", state.name(), event).isEqualTo(Step.Outcome.IGNORE);
                assertThat(step.next()).isEqualTo(state);
            }
        }
    }

    @Test
    void everyTransitionThatChangesTheStateIsPersistedFirst() {
        for (PartitionState state : MatrixSamples.states()) {
            for (Event event : MatrixSamples.events(state)) {
                Step step = Machine.step(state, event, new Now(Walk.START_MS, 0.5));
                if (step.next().name() != state.name() && step.next() instanceof PartitionState.Led next) {
                    boolean foundAsRecorded = event instanceof Event.LeadershipGained gained
                            && gained.recorded() != null
                            && Set.of(StateName.PAUSED, StateName.STOPPED, StateName.FAILED)
                                    .contains(next.name());
                    assertThat(step.effects().stream().findFirst())
                            .as("%s %s", state.name(), event)
                            .satisfiesAnyOf(
                                    first -> assertThat(foundAsRecorded).isTrue(),
                                    first -> {
                                        assertThat(first).containsInstanceOf(Effect.AnnounceState.class);
                                        assertThat(next.name()).isEqualTo(StateName.STOPPING);
                                        assertThat(next.core().isPlainStop()).isTrue();
                                    },
                                    first -> assertThat(first).containsInstanceOf(Effect.PersistState.class));
                }
            }
        }
    }
}
