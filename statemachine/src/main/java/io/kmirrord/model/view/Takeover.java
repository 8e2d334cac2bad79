// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.Optional;

/**
 * The intent of {@code mirrorctl failover} to take a topic over from its source, which then closes the topic (I31). It counts only
 * once a failover has stopped that generation. Immutable. Component names are those of the JSON.
 *
 * @param restores see {@link #restores(StateView)}; an imported record may describe a failover that has been undone since
 * @param atMs wall clock; rises with each failover of the topic, and identifies the source's hold
 * @param firstMs the {@code atMs} of the failover that took the topic over, which a repeated one keeps
 */
public record Takeover(long generation, Verdict verdict, int restores, long atMs, long firstMs)
        implements RecordValue.Dated {

    /** The failover's evidence about its source. The names are stored. */
    public enum Verdict {
        /** The source did not respond, or the operator knew that it was running. */
        CLOSE,
        /** There was no evidence in time. The mirror's coordinator replaces this. */
        UNDECIDED,
        /** The source was running and the operator was not told, so its applications may not have moved. */
        RESPONDED
    }

    /** Returns the record of a desired state's generation. */
    public static Optional<Takeover> of(StateView view, StateView.DesiredTopic topic) {
        return last(view, topic).filter(one -> one.generation == topic.generation());
    }

    /** Returns the record of a topic, which can be of an earlier generation. */
    public static Optional<Takeover> last(StateView view, StateView.DesiredTopic topic) {
        return view.get(new RecordKey.Takeover(topic.mirror(), topic.topic())).map(Takeover.class::cast);
    }

    /** Returns how many exports the state descends from. */
    public static int restores(StateView view) {
        return (int) view.records().stream()
                .filter(record -> record.key() instanceof RecordKey.RestoredFrom)
                .count();
    }

    public Takeover with(Verdict other) {
        return new Takeover(generation, other, restores, atMs, firstMs);
    }

    public StateRecord record(StateView.DesiredTopic topic) {
        return new StateRecord(new RecordKey.Takeover(topic.mirror(), topic.topic()), this);
    }
}
