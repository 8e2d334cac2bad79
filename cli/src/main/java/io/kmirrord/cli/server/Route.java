// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.RecoveryPointReport;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import io.kmirrord.cli.check.Check;
import io.kmirrord.cli.check.CheckReport;
import io.kmirrord.cli.drill.EndDrill;
import io.kmirrord.cli.drill.EndDrillRun;
import io.kmirrord.cli.failback.Failback;
import io.kmirrord.cli.failover.Failover;
import io.kmirrord.cli.failover.PlanReport;
import io.kmirrord.cli.failover.Preview;
import io.kmirrord.cli.failover.StateChange;
import io.kmirrord.cli.mirror.Configure;
import io.kmirrord.cli.mirror.Create;
import io.kmirrord.cli.mirror.Delete;
import io.kmirrord.cli.promote.Promote;
import io.kmirrord.cli.start.Start;
import io.kmirrord.cli.status.Describe;
import io.kmirrord.cli.status.DescribeReport;
import io.kmirrord.cli.status.History;
import io.kmirrord.cli.status.HistoryReport;
import io.kmirrord.cli.status.Lag;
import io.kmirrord.cli.status.LagReport;
import io.kmirrord.cli.status.ListMirrors;
import io.kmirrord.cli.status.ListReport;
import io.kmirrord.cli.switchover.Switchover;
import io.kmirrord.cli.sync.Sync;
import io.kmirrord.cli.sync.SyncNowReport;
import io.kmirrord.cli.verify.Verify;
import io.kmirrord.cli.verify.VerifyReport;
import io.kmirrord.model.permission.Permission;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The routes of the admin API. The OpenAPI document and the reference page are generated from them. */
enum Route {
    LIST("GET", "", Role.READER, ListMirrors.SYNTAX),
    DESCRIBE("GET", "/{mirror}", Role.READER, Describe.SYNTAX),
    LAG("GET", "/{mirror}/lag", Role.READER, Lag.SYNTAX),
    HISTORY("GET", "/{mirror}/history", Role.READER, History.SYNTAX),
    OPERATION("GET", "/{mirror}/operations/{id}", Role.READER, null),
    PLAN_FAILOVER("GET", "/{mirror}/plans/failover", Role.READER, Preview.FAILOVER),
    PLAN_PROMOTE("GET", "/{mirror}/plans/promote", Role.READER, Preview.PROMOTE),
    PLAN_SWITCHOVER("GET", "/{mirror}/plans/switchover", Role.ADMINISTRATOR_OF_BOTH, Switchover.PLAN),
    PLAN_FAILBACK("GET", "/{mirror}/plans/failback", Role.ADMINISTRATOR_OF_BOTH, Failback.PLAN),
    CREATE("PUT", "/{mirror}", Role.ADMINISTRATOR, Create.SYNTAX),
    CONFIG("PATCH", "/{mirror}", Role.OWNER, Configure.SYNTAX),
    DELETE("DELETE", "/{mirror}", Role.OWNER, Delete.SYNTAX),
    START("POST", "/{mirror}/start", Role.OWNER, Start.SYNTAX),
    STOP("POST", "/{mirror}/stop", Role.OWNER, StateChange.STOP),
    PAUSE("POST", "/{mirror}/pause", Role.OWNER, StateChange.PAUSE),
    RESUME("POST", "/{mirror}/resume", Role.OWNER, StateChange.RESUME),
    RECOVER("POST", "/{mirror}/recover", Role.OWNER, StateChange.RECOVER),
    SYNC("POST", "/{mirror}/sync", Role.OWNER, Sync.SYNTAX),
    CHECK("POST", "/{mirror}/check", Role.OWNER, Check.SYNTAX),
    VERIFY("POST", "/{mirror}/verify", Role.OWNER, Verify.SYNTAX),
    VERIFY_STATUS("GET", "/{mirror}/verify", Role.READER, Verify.STATUS),
    END_DRILL("POST", "/{mirror}/end-drill", Role.OWNER, EndDrill.SYNTAX),
    FAILOVER("POST", "/{mirror}/failover", Role.OWNER, Failover.SYNTAX),
    PROMOTE("POST", "/{mirror}/promote", Role.OWNER, Promote.SYNTAX),
    SWITCHOVER("POST", "/{mirror}/switchover", Role.ADMINISTRATOR_OF_BOTH, Switchover.SYNTAX),
    FAILBACK("POST", "/{mirror}/failback", Role.ADMINISTRATOR_OF_BOTH, Failback.SYNTAX);

    /** The minimum role that a caller must have. */
    enum Role {
        READER(Permission.DESCRIBE_MIRROR, "the mirror"),
        OWNER(Permission.ALTER_MIRROR, "the mirror and its topics"),
        ADMINISTRATOR(Permission.ALTER_CLUSTER, "the cluster"),
        /** A reversal creates or starts a mirror on the other cluster, with patterns and group sync. */
        ADMINISTRATOR_OF_BOTH(Permission.ALTER_CLUSTER, "both clusters");

        final String needs;

        Role(Permission permission, String resources) {
            this.needs = permission.operation() + " on " + resources;
        }
    }

    /** A route with the values of its path, which are empty if it has none. */
    record Target(Route route, String mirror, String id) {
        String path() {
            return route.path.replace("{mirror}", mirror).replace("{id}", id);
        }
    }

    final String method;
    final String path;
    final Role role;

    /** Null for polling, which is not an operation. */
    @SuppressWarnings("ImmutableEnumChecker") // Its list is unmodifiable, and its reader has no state.
    private final @Nullable Syntax<?> syntax;

    private final Pattern pattern;

    Route(String method, String path, Role role, @Nullable Syntax<?> syntax) {
        this.method = method;
        this.path = "/v1/mirrors" + path;
        this.role = role;
        this.syntax = syntax;
        this.pattern = Pattern.compile(this.path.replaceAll("\\{\\w+}", "([a-zA-Z0-9._-]{1,100})"));
    }

    /** Returns the routes with a path, by method. */
    static Map<String, Target> at(String path) {
        Map<String, Target> found = new TreeMap<>();
        for (Route route : values()) {
            Matcher match = route.pattern.matcher(path);
            if (match.matches()) {
                found.put(
                        route.method,
                        new Target(
                                route,
                                match.groupCount() > 0 ? match.group(1) : "",
                                match.groupCount() > 1 ? match.group(2) : ""));
            }
        }
        return found;
    }

    List<Parameter> parameters() {
        return syntax == null
                ? List.of()
                : syntax.parameters().stream().filter(Parameter::inApi).toList();
    }

    List<Field> fields() {
        return parameters().stream().map(Parameter::field).toList();
    }

    Request<?> read(Arguments given) {
        return Objects.requireNonNull(syntax, "polling is not an operation").read(given);
    }

    boolean changes() {
        return !method.equals("GET");
    }

    /** Returns whether a failover needs it. Other requests wait for their timeouts once the source is lost, and must not crowd it out. */
    boolean isUrgent() {
        return this == FAILOVER || this == STOP || this == OPERATION;
    }

    /** Returns the name of the command. */
    String verb() {
        return switch (this) {
            case END_DRILL -> EndDrillRun.VERB;
            case VERIFY_STATUS -> "verify --status";
            default -> name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }

    /** Returns whether it works, like its command, while other partitions of the state topic have no leader. */
    boolean worksInOutage() {
        return (!changes() && this != VERIFY_STATUS)
                || EnumSet.of(STOP, FAILOVER, PAUSE, RESUME, RECOVER).contains(this);
    }

    /** Returns the types that its result can have. */
    List<Class<?>> results() {
        return switch (this) {
            case LIST -> List.of(ListReport.class);
            case DESCRIBE -> List.of(DescribeReport.class);
            case LAG -> List.of(LagReport.class);
            case HISTORY -> List.of(HistoryReport.class);
            case OPERATION -> List.of(OperationReport.class);
            case PLAN_FAILOVER -> List.of(PlanReport.class, RecoveryPointReport.class);
            case PLAN_PROMOTE -> List.of(PlanReport.class);
            case CHECK -> List.of(CheckReport.class);
            case VERIFY -> List.of(VerifyReport.class, Verify.Acknowledgement.class);
            case VERIFY_STATUS -> List.of(VerifyReport.class);
            case SYNC -> List.of(SyncNowReport.class);
            case FAILOVER -> List.of(ChangeReport.class, RecoveryPointReport.class);
            case CREATE, PLAN_SWITCHOVER, SWITCHOVER, FAILBACK -> List.of(ChangeReport.class, CheckReport.class);
            case PLAN_FAILBACK, CONFIG, DELETE, START, STOP, PAUSE, RESUME, RECOVER, PROMOTE, END_DRILL ->
                List.of(ChangeReport.class);
        };
    }
}
