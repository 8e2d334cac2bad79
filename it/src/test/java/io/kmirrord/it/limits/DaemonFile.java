// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.limits;

import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The properties file of a destination's one daemon, which an operator changes while the daemon runs. */
record DaemonFile(Path path, String text) {
    static DaemonFile of(MirrorFixture mirror) throws IOException {
        DaemonProcess daemon =
                mirror.daemons().beside(mirror.destination().brokers().get(0).id());
        Path path = daemon.logFile().resolveSibling(daemon.name() + ".properties");
        return new DaemonFile(path, Files.readString(path));
    }

    /** Writes the original file with one additional line. */
    void with(String line) throws IOException {
        Files.writeString(path, text + "\n" + line + "\n");
    }
}
