// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

/** Handles the requests to a mirror's coordinator. */
public interface Coordinator {
    void serve(RecordKey.Request key, DaemonRequest.PromoteRequest request);

    void serve(RecordKey.Request key, DaemonRequest.PromotionCheck request);

    void serve(RecordKey.Request key, DaemonRequest.SwitchoverCheck request);

    void serve(RecordKey.Request key, DaemonRequest.SyncRequest request);

    void serve(RecordKey.Request key, DaemonRequest.DiffRequest request);

    void serve(RecordKey.Request key, DaemonRequest.SurveyRequest request);

    void serve(RecordKey.Request key, DaemonRequest.ReadinessRequest request);

    void serve(RecordKey.Request key, DaemonRequest.ScopedFailover request);
}
