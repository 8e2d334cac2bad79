// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/** The stored names of the history entry with which the admin API remembers a request. */
public final class ApiReceipts {
    /** The verb of its operation record. The operation that the request runs has its own entry. */
    public static final String VERB = "api request";

    /** The key among the details of its outcome. */
    public static final String KEY = "api.receipt";

    private ApiReceipts() {}
}
