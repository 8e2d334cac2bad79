// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.ReflectiveMembers;
import io.kmirrord.bridge.link.Adapter;
import io.kmirrord.bridge.link.ClassBytes;
import io.kmirrord.bridge.link.DeclaredMember;
import io.kmirrord.bridge.link.LinkCheck;
import io.kmirrord.bridge.link.LinkReport;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/** The bridge's own class files. Stateless. */
final class OwnClasses {
    private static final String OURS = "io/kmirrord/bridge/";
    private static final String SHADED = OURS + "shaded/";
    private static final String SUFFIX = ".class";

    private OwnClasses() {}

    /** Runs the link check of the bridge in this jar, with the adapter of {@link Adapter#PROPERTY} if it is set. */
    static LinkReport check(ClassBytes broker) throws IOException {
        List<DeclaredMember> declared = new ArrayList<>();
        ReflectiveMembers.ALL.forEach(use -> declared.addAll(use.members()));
        HookPoint.ALL.forEach(point -> declared.add(point.member()));
        return new LinkCheck(ClassBytes.ofLoader(OwnClasses.class.getClassLoader()), inJar())
                .run(broker, System.getProperty(Adapter.PROPERTY, ""), declared);
    }

    /** Returns the internal names of all classes in the jar that this class came from. */
    private static List<String> inJar() throws IOException {
        try (JarFile jar = new JarFile(jar())) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.startsWith(OURS) && !name.startsWith(SHADED))
                    .filter(name -> name.endsWith(SUFFIX) && !name.endsWith("package-info.class"))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .sorted()
                    .toList();
        }
    }

    private static File jar() throws IOException {
        try {
            return new File(OwnClasses.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IOException("the bridge's jar has no usable location", e);
        }
    }
}
