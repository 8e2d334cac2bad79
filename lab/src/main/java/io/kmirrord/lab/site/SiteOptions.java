// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.site;

import io.kmirrord.testkit.cluster.Versions;
import picocli.CommandLine.Option;

/** The options that configure both clusters. Filled by the command-line parser. */
public final class SiteOptions {
    @Option(
            names = "--source-brokers",
            paramLabel = "N",
            description = "Number of source brokers, 1 to 9; default ${DEFAULT-VALUE}.")
    private int sourceBrokers = 1;

    @Option(
            names = "--destination-brokers",
            paramLabel = "N",
            description = "Number of destination brokers, 1 to 9; default ${DEFAULT-VALUE}.")
    private int destinationBrokers = 3;

    @Option(
            names = "--kafka-version",
            paramLabel = "VERSION",
            description = "Kafka version of the destination; default ${DEFAULT-VALUE}.")
    private String destinationVersion = Versions.DEFAULT.toString();

    @Option(
            names = "--source-kafka-version",
            paramLabel = "VERSION",
            description = "Kafka version of the source, 2.1.0 or later; default ${DEFAULT-VALUE}.")
    private String sourceVersion = Versions.DEFAULT.toString();

    @Option(
            names = "--dedicated-controllers",
            paramLabel = "N",
            description =
                    "Number of dedicated controllers on the destination, 0 to 5; default ${DEFAULT-VALUE}. With 0, the first three brokers are also controllers.")
    private int dedicatedControllers;

    @Option(
            names = "--secured",
            description =
                    "Enable TLS, authentication and ACLs in both clusters, with the permissions in docs/reference/permissions.md.")
    private boolean secured;

    /** Returns the validated values. */
    public SiteSpec spec() {
        return SiteSpec.of(
                sourceVersion, sourceBrokers, destinationVersion, destinationBrokers, dedicatedControllers, secured);
    }
}
