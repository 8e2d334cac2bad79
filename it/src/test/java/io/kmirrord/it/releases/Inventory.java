// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.releases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.bridge.kafka.ops.OperationSettings;
import io.kmirrord.bridge.server.ServerConfig;
import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.daemon.config.DaemonSetting;
import io.kmirrord.daemon.node.monitoring.metrics.Metric;
import io.kmirrord.lab.Lab;
import io.kmirrord.model.settings.MirrorSetting;
import io.kmirrord.statemachine.decision.FailureCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Collects what scripts, dashboards and configuration files can depend on in this build, one item per line. */
final class Inventory {
    private static final String LAB = "io.kmirrord.lab.";

    /** The class of each JSON document, by a name that stays when the class is renamed. */
    private static final Map<String, String> DOCUMENTS = Map.ofEntries(
            Map.entry("apply", "io.kmirrord.cli.apply.ApplyReport"),
            Map.entry("change", "io.kmirrord.cli.base.report.ChangeReport"),
            Map.entry("check", "io.kmirrord.cli.check.CheckReport"),
            Map.entry("config", "io.kmirrord.cli.mirror.ConfigReport"),
            Map.entry("demo", LAB + "demo.DemoReport"),
            Map.entry("describe", "io.kmirrord.cli.status.DescribeReport"),
            Map.entry("diff", "io.kmirrord.cli.sync.DiffReport"),
            Map.entry("error", "io.kmirrord.cli.base.report.ErrorReport"),
            Map.entry("explain", "io.kmirrord.cli.explain.Explanation"),
            Map.entry("failback", "io.kmirrord.cli.failback.FailbackReport"),
            Map.entry("history", "io.kmirrord.cli.status.HistoryReport"),
            Map.entry("lag", "io.kmirrord.cli.status.LagReport"),
            Map.entry("list", "io.kmirrord.cli.status.ListReport"),
            Map.entry("migrate-mm2", "io.kmirrord.cli.mm2.MigrationReport"),
            Map.entry("plan", "io.kmirrord.cli.failover.PlanReport"),
            Map.entry("recovery-point", "io.kmirrord.cli.base.report.RecoveryPointReport"),
            Map.entry("salvage-export", "io.kmirrord.cli.salvage.SalvageExportReport"),
            Map.entry("salvage-list", "io.kmirrord.cli.salvage.SalvageListReport"),
            Map.entry("salvage-prune", "io.kmirrord.cli.salvage.PruneReport"),
            Map.entry("salvage-show", "io.kmirrord.cli.salvage.replay.SalvageRow"),
            Map.entry("sandbox", LAB + "sandbox.SandboxReport"),
            Map.entry("sandbox-down", LAB + "sandbox.DownCommand$Stopped"),
            Map.entry("setup", "io.kmirrord.cli.setup.SetupReport"),
            Map.entry("state", "io.kmirrord.cli.state.StateReport"),
            Map.entry("sync", "io.kmirrord.cli.sync.SyncNowReport"),
            Map.entry("verify", "io.kmirrord.cli.verify.VerifyReport"),
            Map.entry("verify-request", "io.kmirrord.cli.verify.Verify$Acknowledgement"));

    private static final Pattern TABLE = Pattern.compile("new TextTable\\(((?:\\s*\"[^\"]*\",?)+)");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");
    private static final Pattern ROUTE = Pattern.compile("case \"(/[^\"]*)\" ->");
    private static final Pattern PROFILE_KEY = Pattern.compile("keys\\.(?:required|optional|flag)\\(\\s*\"([a-z.]+)\"");

    private final Path repository;
    private final SortedSet<String> items = new TreeSet<>();

    private Inventory(Path repository) {
        this.repository = repository;
    }

    static SortedSet<String> of(Path repository) throws IOException, ReflectiveOperationException {
        Inventory inventory = new Inventory(repository);
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        inventory.command(
                "mirrorctl",
                Lab.commandLine(Context.of(new Console(nowhere, nowhere))).getCommandSpec());
        inventory.codes();
        inventory.documents();
        inventory.tables();
        inventory.settings();
        inventory.monitoring();
        inventory.adminApi();
        return inventory.items;
    }

    private void command(String name, CommandSpec command) {
        items.add("command " + name);
        for (OptionSpec option : command.options()) {
            for (String flag : option.names()) {
                items.add("flag " + name + " " + flag + (option.arity().min() > 0 ? " VALUE" : ""));
            }
        }
        command.subcommands().forEach((child, line) -> command(name + " " + child, line.getCommandSpec()));
    }

    private void codes() throws IllegalAccessException {
        for (Field code : ExitCode.class.getFields()) {
            items.add("exit-code " + code.getInt(null) + " " + code.getName());
        }
        for (CliError error : CliError.values()) {
            items.add("error " + error.number() + " exits " + error.exitCode());
        }
        for (FailureCode code : FailureCode.values()) {
            items.add("failure-code " + code.name());
        }
    }

    private void documents() throws ClassNotFoundException {
        for (Map.Entry<String, String> document : DOCUMENTS.entrySet()) {
            JsonFields.of(Class.forName(document.getValue()))
                    .forEach(field -> items.add("json " + document.getKey() + " " + field));
        }
    }

    /** A column is listed with all columns before it, so that appending one keeps every item and inserting one does not. */
    private void tables() throws IOException {
        for (Path file : sources("cli", "lab")) {
            Matcher table = TABLE.matcher(Files.readString(file));
            while (table.find()) {
                StringBuilder columns = new StringBuilder(
                        "columns " + file.getFileName().toString().replace(".java", ""));
                QUOTED.matcher(table.group(1))
                        .results()
                        .forEach(column -> items.add(
                                columns.append(" | ").append(column.group(1)).toString()));
            }
        }
    }

    private void settings() throws IOException, ReflectiveOperationException {
        MirrorSetting.TABLE.rows().forEach(row -> items.add("setting mirror " + row.key()));
        DaemonSetting.TABLE.rows().forEach(row -> items.add("setting daemon " + row.key()));
        Stream.concat(ServerConfig.KEYS.stream(), OperationSettings.KEYS.stream())
                .forEach(key -> items.add("setting bridge " + key));
        matches("daemon", PROFILE_KEY, "setting profile ");
        for (String constant : List.of("MECHANISM", "UNENCRYPTED")) {
            items.add("setting profile " + profileConstant("SaslKeys", constant));
        }
        items.add("setting profile " + profileConstant("OAuthKeys", "EXTENSION") + "NAME");
        ((Collection<?>) profileConstant("TlsKeys", "ALL")).forEach(key -> items.add("setting profile " + key));
        for (Object keys : ((Map<?, ?>) profileConstant("SaslKeys", "MECHANISMS")).values()) {
            ((Collection<?>) keys).forEach(key -> items.add("setting profile " + key));
        }
    }

    private static Object profileConstant(String type, String name) throws ReflectiveOperationException {
        Field field = Class.forName("io.kmirrord.daemon.source.profile." + type).getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }

    private void monitoring() throws IOException {
        for (Metric metric : Metric.values()) {
            items.add("metric " + metric.exposedName() + " "
                    + metric.kind().name().toLowerCase(Locale.ROOT));
            metric.labels().forEach(label -> items.add("metric " + metric.exposedName() + " label " + label));
        }
        matches("daemon", ROUTE, "route ");
    }

    /** OpenApiTest keeps this document equal to what the server accepts. */
    private void adminApi() throws IOException {
        JsonNode api = new ObjectMapper()
                .readTree(repository.resolve("docs/reference/openapi.json").toFile());
        for (Map.Entry<String, JsonNode> path : api.required("paths").properties()) {
            path.getValue().forEachEntry((method, operation) -> {
                String route = "api " + method.toUpperCase(Locale.ROOT) + " " + path.getKey();
                items.add(route);
                operation
                        .path("parameters")
                        .forEach(one -> items.add(route + " " + one.path("name").asText()));
                operation
                        .at("/requestBody/content/application~1json/schema/properties")
                        .forEachEntry((field, schema) -> items.add(
                                route + " " + field + " " + schema.path("type").asText()));
            });
        }
    }

    private void matches(String module, Pattern pattern, String prefix) throws IOException {
        for (Path file : sources(module)) {
            pattern.matcher(Files.readString(file)).results().forEach(match -> items.add(prefix + match.group(1)));
        }
    }

    private List<Path> sources(String... modules) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : modules) {
            try (Stream<Path> files = Files.walk(repository.resolve(module).resolve("src/main/java"))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        return sources;
    }
}
