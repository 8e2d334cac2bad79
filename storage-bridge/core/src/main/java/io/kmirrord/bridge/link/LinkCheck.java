// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.link;

import java.io.IOException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The link check, by {@link Feature}, which runs before any hook is woven in (hazards.md#unsupported-broker). The references to check are
 * read from the bridge's own class files, so that no list can become outdated. Hook points and reflective members, which appear in no class
 * file, are passed in.
 */
public final class LinkCheck {
    private final ClassBytes own;
    private final Collection<String> ownClasses;

    /**
     * Prepares a check.
     *
     * @param own where the bridge's class files are read from
     * @param ownClasses internal names of the bridge's classes, for all Kafka versions
     */
    public LinkCheck(ClassBytes own, Collection<String> ownClasses) {
        this.own = own;
        this.ownClasses = List.copyOf(ownClasses);
    }

    /**
     * Chooses the adapter and checks it.
     *
     * @param broker the jars of the broker
     * @param forced the Kafka minor version whose adapter is used regardless of the broker's version; {@code off} for none, or empty to
     *     select it by the broker's version
     * @param declared hook points and reflective members
     */
    public LinkReport run(ClassBytes broker, String forced, Collection<DeclaredMember> declared) throws IOException {
        String version = Adapter.versionOf(broker);
        Optional<Adapter> adapter = Adapter.ofVersion(forced.isEmpty() ? version : forced);
        if (adapter.isEmpty()) {
            String problem = "broker version " + version + " has no adapter; supported lines: " + Adapter.known()
                    + (forced.isEmpty()
                            ? ". For a vendor build of one of them, add the JVM option -D" + Adapter.PROPERTY + "=LINE"
                            : " (adapter set to '" + forced + "')");
            return new LinkReport(version, null, 0, List.of(problem), Map.of());
        }
        Set<Reference> references = references(adapter.get());
        LinkChecker checker = new LinkChecker(broker);
        Map<Feature, List<String>> missing = new EnumMap<>(Feature.class);
        for (Feature feature : Feature.values()) {
            try {
                missing.put(
                        feature,
                        checker.missing(
                                references.stream()
                                        .filter(one -> Feature.of(one) == feature)
                                        .toList(),
                                declared.stream()
                                        .filter(one -> one.feature() == feature)
                                        .toList()));
            } catch (IOException | RuntimeException e) {
                if (feature == Feature.CORE) {
                    throw e;
                }
                missing.put(feature, List.of("a class cannot be read: " + e));
            }
        }
        List<String> problems = Objects.requireNonNull(missing.remove(Feature.CORE));
        missing.values().removeIf(List::isEmpty);
        return new LinkReport(version, adapter.get(), references.size() + declared.size(), problems, missing);
    }

    /** Returns the references to broker classes and members in the bridge's class files, for one adapter. */
    Set<Reference> references(Adapter adapter) throws IOException {
        Set<Reference> references = new LinkedHashSet<>();
        for (String name : ownClasses) {
            if (adapter.isForeign(name)) {
                continue;
            }
            byte[] bytes = own.read(name + ".class");
            if (bytes == null) {
                throw new IOException("class " + name + " is not in the bridge's jar");
            }
            ReferenceScanner.scan(bytes, references);
        }
        return references;
    }
}
