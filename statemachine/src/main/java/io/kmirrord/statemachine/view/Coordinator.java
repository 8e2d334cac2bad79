// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

/** Handles the requests to a mirror's coordinator. */
public interface Coordinator {
    void serve(RecordKey.Request key, RecordValue.PromoteRequest request);

    void serve(RecordKey.Request key, RecordValue.SyncRequest request);

    void serve(RecordKey.Request key, RecordValue.DiffRequest request);
}
