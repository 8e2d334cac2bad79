// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.facts;

import io.kmirrord.model.stage.MirroredTopic;
import java.util.List;
import java.util.Optional;

/**
 * Both directions of a mirror's topics, from which their stages are derived. Immutable.
 *
 * @param cluster the name of the mirror's cluster, if it has one
 * @param own the mirror's topics, without the stopped ones that have been deleted
 * @param source empty if its state topic was not read
 */
public record Directions(Optional<String> cluster, List<MirroredTopic> own, Optional<Source> source) {

    /**
     * The mirror's source.
     *
     * @param name among the named clusters
     * @param opposite the topics of its mirrors of the mirror's cluster
     */
    public record Source(String name, List<MirroredTopic> opposite) {}
}
