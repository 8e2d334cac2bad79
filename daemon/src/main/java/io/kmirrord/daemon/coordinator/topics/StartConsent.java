// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.bridge.truncation.TruncationForecast;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.sync.groups.TruncatedReaders;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.DaemonRequest.StartRequest;
import io.kmirrord.model.view.StartEffects;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Effects of a start's truncations on the destination's clients, and the confirmations that they require. Immutable.
 *
 * @param emptied see {@link LocalSurvey#emptied}
 */
record StartConsent(LocalRecords local, TruncationForecast forecast, List<String> emptied, TruncatedReaders groups) {

    /** Finds the affected groups; blocks. Groups that cannot be checked are reported, and do not prevent a start. */
    static StartConsent read(MirrorCalls calls, LocalRecords local, TruncationForecast forecast, List<String> emptied) {
        try {
            return new StartConsent(
                    local,
                    forecast,
                    emptied,
                    TruncatedReaders.find(
                            List.of(calls.parts().groups(), calls.parts().shares()), local.cuts()));
        } catch (NoAnswerException e) {
            return new StartConsent(
                    local, forecast, emptied, new TruncatedReaders(List.of(), List.of(String.valueOf(e.getMessage()))));
        }
    }

    StartEffects effects() {
        Set<String> active = groups.activeGroups();
        Set<String> idle = groups.readers().stream()
                .map(TruncatedReaders.Reader::group)
                .filter(group -> !active.contains(group))
                .collect(Collectors.toSet());
        return new StartEffects(
                NameList.of(active),
                NameList.of(idle),
                NameList.of(groups.unknown()),
                local.listed(),
                local.unlisted(),
                forecast.details());
    }

    /** Returns the rejection that names every confirmation that the request lacks; null if it lacks none. */
    @Nullable
    Refusal refusal(String mirror, StartRequest request) {
        boolean records = local.written() > request.confirmedLoss();
        boolean consumers = !groups.activeGroups().isEmpty() && !request.confirmConsumers();
        boolean empties = !emptied.isEmpty() && !request.overwriteLocal();
        if (!records && !empties && !consumers) {
            return null;
        }
        List<String> causes = new ArrayList<>();
        List<String> steps = new ArrayList<>();
        if (records) {
            causes.add(local.text());
            steps.add("confirm with --confirm-loss " + local.written());
        }
        if (empties) {
            causes.add(NameList.of(emptied).stored() + " would have to be emptied and replicated from scratch");
            steps.add("pass --overwrite-local");
        }
        if (consumers) {
            causes.add(
                    "active consumers of the truncated partitions could skip or reread records when the offsets are reused"
                            + " (groups: " + NameList.of(groups.activeGroups()).stored()
                            + "; a member that has ended without leaving counts until its session times out, 45 s by default)");
            steps.add("stop those consumers or pass --confirm-consumers");
        }
        return new Refusal(
                records || empties ? RefusalCode.LOCAL_RECORDS : RefusalCode.ACTIVE_CONSUMERS,
                String.join("; ", causes) + ". " + condition(mirror) + String.join(", and ", steps));
    }

    /** A drill and a real failover leave the same state: only the operator knows which cluster the applications use. */
    private String condition(String mirror) {
        return local.takenOver().isEmpty()
                ? "Only if the destination's writes are not needed, "
                : "The destination took over at a failover or promotion. If applications use the destination, do not start"
                        + " this mirror; run `mirrorctl plan failback " + mirror + "`. Only after a drill, ";
    }
}
