// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import picocli.CommandLine.Parameters;

/** A verb on one mirror. */
public abstract class MirrorVerb extends ClusterVerb {
    @Parameters(index = "0", paramLabel = "MIRROR", description = "Name of the mirror.")
    protected String mirror = "";

    @Override
    protected final String mirror() {
        return mirror;
    }
}
