// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.List;
import java.util.Optional;

/** The connection settings of a cluster. The methods throw a {@code CliException} if its definition cannot be used. */
public interface Endpoint {
    /** Returns its name among the named clusters, if it has one. */
    Optional<String> name();

    StateTopicConfig config();

    /** Returns the failure, with a remedy that refers to this cluster. */
    CliException naming(CliException failure);

    /** Returns another named cluster. */
    Endpoint peer(String name);

    /** Returns the names of the other named clusters. */
    List<String> peers();
}
