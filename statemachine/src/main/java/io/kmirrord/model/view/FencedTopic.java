// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/** A topic that rejects client writes, with the mirror and generation of its fence. Component names are those of the JSON. */
public record FencedTopic(String mirror, String topic, long generation) {

    /** Returns whether the state topic has lost the start of this generation, which is written before the fence. */
    public boolean isForgotten(StateView view) {
        return view.desired(mirror, topic)
                .map(desired -> desired.generation() < generation)
                .orElse(true);
    }
}
