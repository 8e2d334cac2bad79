// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.model.stage.Stage;
import io.kmirrord.model.stage.TopicStage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The topics of a mirror that are at the same stage. Immutable.
 *
 * @param active the cluster of the mirror that the applications are meant to use; null after a plain stop, and until a stop has opened every partition
 * @param since in UTC, the last move or stop of these topics; without one, the start of replication
 * @param confirmed false if this is only the last known stage, because the source has not confirmed it
 * @param next a clause with the next command
 * @param text a clause that states the other components
 */
public record StageReport(
        Stage stage,
        List<String> topics,
        TopicStage.@Nullable Cluster active,
        String since,
        TopicStage.Standby standby,
        boolean confirmed,
        String next,
        @JsonIgnore TopicStage.Step step,
        @JsonIgnore String text) {}
