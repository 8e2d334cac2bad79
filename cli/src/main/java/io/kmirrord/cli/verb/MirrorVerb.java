// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import picocli.CommandLine.Parameters;

/** A verb on one mirror. */
abstract class MirrorVerb extends ClusterVerb {
    @Parameters(index = "0", paramLabel = "MIRROR", description = "Name of the mirror.")
    String mirror = "";

    @Override
    final String mirror() {
        return mirror;
    }
}
