// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import io.kmirrord.statetopic.Build;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** Output of {@code --version}: this build, and the Kafka versions that it can mirror into. */
public final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {
            "mirrorctl " + ofBuild(),
            "Java " + Runtime.version(),
            "destinations: Kafka " + property("destinations"),
            "commit " + Build.running(ofBuild()).commit()
        };
    }

    /** Returns the Maven version of this build. */
    public static String ofBuild() {
        return property("version");
    }

    private static String property(String name) {
        var properties = new Properties();
        try (var in = VersionProvider.class.getResourceAsStream("version.properties")) {
            if (in == null) {
                throw new IllegalStateException("version.properties is missing beside " + VersionProvider.class);
            }
            properties.load(in);
            return properties.getProperty(name);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read version.properties", e);
        }
    }
}
