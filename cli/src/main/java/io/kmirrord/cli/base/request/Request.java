// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.request;

import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;

/**
 * An operation with valid options. Immutable.
 *
 * @param <T> the document that {@code -o json} prints and the admin API returns
 */
public interface Request<T> {
    /** Carries out the operation. Blocks, and throws a {@code CliException} if it is rejected. The caller closes the state. */
    T run(Invocation call, LazyState state, Consent consent);
}
