// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.apply.MirrorsYaml;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;

/** Output of {@code migrate-mm2}. Immutable. */
public record MigrationReport(String file, Mm2Migration migration) {

    private static final int WIDTH = 110;

    /** Returns the mirrors as YAML, with notes for the operator as comments. */
    public String mirrors() {
        var comments = new ArrayList<String>();
        comments.add("Mirrors of the cluster " + Printable.line(migration.target()) + ", converted from "
                + Printable.line(file) + " of MirrorMaker 2.");
        comments.add(
                "Write the source profiles, then: mirrorctl apply, mirrorctl check MIRROR, mirrorctl start MIRROR.");
        comments.add("");
        migration
                .notes()
                .forEach(note -> ("* " + Printable.line(note))
                        .replaceAll("(.{1," + WIDTH + "})( |$)", "$1\n  ")
                        .stripTrailing()
                        .lines()
                        .forEach(comments::add));
        comments.add("");
        var table = new TextTable("PROPERTY", "BECOMES", "WHERE, OR WHY");
        migration.properties().entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<String, PropertyResult> property) ->
                                property.getValue().kind())
                        .thenComparing(Map.Entry::getKey))
                .forEach(property -> table.row(
                        property.getKey(),
                        property.getValue().kind(),
                        property.getValue().text()));
        table.toString().lines().forEach(comments::add);
        var text = new StringBuilder();
        comments.forEach(line -> text.append(("# " + line).stripTrailing()).append('\n'));
        return text.append(MirrorsYaml.print(migration.mirrors())).toString();
    }

    /** Returns the source profiles, with the name of its file above each. */
    public String profiles() {
        var lines = new ArrayList<String>();
        migration
                .profiles()
                .forEach((name, text) -> lines.add("# /etc/kmirrord/sources/" + name
                        + ".properties, on the host of every daemon; docs/deploy/sources.md\n" + text));
        return String.join("\n\n", lines);
    }
}
