// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.operation.start.EndDrillRun;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.CheckReport;
import io.kmirrord.cli.report.DescribeReport;
import io.kmirrord.cli.report.HistoryReport;
import io.kmirrord.cli.report.LagReport;
import io.kmirrord.cli.report.ListReport;
import io.kmirrord.cli.report.PlanReport;
import io.kmirrord.cli.report.RecoveryPointReport;
import io.kmirrord.cli.report.SyncNowReport;
import io.kmirrord.cli.report.VerifyReport;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The routes of the admin API. The OpenAPI document and the reference page are generated from them. */
enum Route {
    LIST("GET", "", Role.READER),
    DESCRIBE("GET", "/{mirror}", Role.READER, Field.TOPICS),
    LAG("GET", "/{mirror}/lag", Role.READER, Field.TOPICS),
    HISTORY("GET", "/{mirror}/history", Role.READER, Field.LAST),
    OPERATION("GET", "/{mirror}/operations/{id}", Role.READER),
    PLAN_FAILOVER("GET", "/{mirror}/plans/failover", Role.READER, Field.TOPICS, Field.CONSISTENT, Field.EXCLUDE),
    PLAN_PROMOTE("GET", "/{mirror}/plans/promote", Role.READER, Field.TOPICS, Field.ACCEPT),
    PLAN_SWITCHOVER(
            "GET",
            "/{mirror}/plans/switchover",
            Role.ADMINISTRATOR_OF_BOTH,
            Field.TOPICS,
            Field.PEER,
            Field.SOURCE,
            Field.MOVE_LISTENER,
            Field.MOVE_PRINCIPAL,
            Field.CONFIRM_CONSUMERS,
            Field.ACCEPT),
    PLAN_FAILBACK(
            "GET",
            "/{mirror}/plans/failback",
            Role.ADMINISTRATOR_OF_BOTH,
            Field.TOPICS,
            Field.PEER,
            Field.SOURCE,
            Field.ACTIVE,
            Field.ACCEPT,
            Field.CONFIRM_LOSS),
    CREATE(
            "PUT",
            "/{mirror}",
            Role.ADMINISTRATOR,
            Field.SOURCE,
            Field.SET,
            Field.TOPICS,
            Field.EXCLUDE,
            Field.CHECK,
            Field.TIMEOUT,
            Field.DRY_RUN),
    CONFIG(
            "PATCH",
            "/{mirror}",
            Role.OWNER,
            Field.SET,
            Field.UNSET,
            Field.ADD_TOPICS,
            Field.REMOVE_TOPICS,
            Field.ADD_EXCLUDE,
            Field.REMOVE_EXCLUDE,
            Field.TIMEOUT,
            Field.DRY_RUN),
    DELETE("DELETE", "/{mirror}", Role.OWNER, Field.YES, Field.TIMEOUT, Field.DRY_RUN),
    START(
            "POST",
            "/{mirror}/start",
            Role.OWNER,
            Field.TOPICS,
            Field.EXCLUDE,
            Field.FROM,
            Field.OVERWRITE_LOCAL,
            Field.REPLACE_EMPTY,
            Field.CONFIRM_CUT,
            Field.CONFIRM_LOSS,
            Field.CONFIRM_CONSUMERS,
            Field.TIMEOUT,
            Field.DRY_RUN),
    STOP(
            "POST",
            "/{mirror}/stop",
            Role.OWNER,
            Field.YES,
            Field.TOPICS,
            Field.DEGRADED,
            Field.OFFSET_GAP,
            Field.TIMEOUT,
            Field.DRY_RUN),
    PAUSE("POST", "/{mirror}/pause", Role.OWNER, Field.TOPICS, Field.TIMEOUT, Field.DRY_RUN),
    RESUME("POST", "/{mirror}/resume", Role.OWNER, Field.TOPICS, Field.TIMEOUT, Field.DRY_RUN),
    RECOVER("POST", "/{mirror}/recover", Role.OWNER, Field.TOPICS, Field.TIMEOUT, Field.DRY_RUN),
    SYNC("POST", "/{mirror}/sync", Role.OWNER, Field.TIMEOUT),
    CHECK("POST", "/{mirror}/check", Role.OWNER, Field.TIMEOUT),
    VERIFY("POST", "/{mirror}/verify", Role.OWNER, Field.TOPICS, Field.RATE, Field.STOP, Field.TIMEOUT),
    VERIFY_STATUS("GET", "/{mirror}/verify", Role.READER, Field.TOPICS),
    END_DRILL(
            "POST",
            "/{mirror}/end-drill",
            Role.OWNER,
            Field.YES,
            Field.TOPICS,
            Field.CONFIRM_CONSUMERS,
            Field.TIMEOUT,
            Field.DRY_RUN),
    FAILOVER(
            "POST",
            "/{mirror}/failover",
            Role.OWNER,
            Field.YES,
            Field.TOPICS,
            Field.DEGRADED,
            Field.OFFSET_GAP,
            Field.CONSISTENT,
            Field.DRILL,
            Field.EXCLUDE,
            Field.CONFIRM_LOSS,
            Field.TIMEOUT,
            Field.DRY_RUN),
    PROMOTE(
            "POST",
            "/{mirror}/promote",
            Role.OWNER,
            Field.YES,
            Field.TOPICS,
            Field.QUIET_PERIOD,
            Field.ACCEPT,
            Field.TIMEOUT,
            Field.DRY_RUN),
    SWITCHOVER(
            "POST",
            "/{mirror}/switchover",
            Role.ADMINISTRATOR_OF_BOTH,
            Field.YES,
            Field.TOPICS,
            Field.PEER,
            Field.SOURCE,
            Field.MOVE_LISTENER,
            Field.MOVE_PRINCIPAL,
            Field.CONFIRM_CONSUMERS,
            Field.ACCEPT,
            Field.ABORT,
            Field.FORCE,
            Field.TIMEOUT,
            Field.DRY_RUN),
    FAILBACK(
            "POST",
            "/{mirror}/failback",
            Role.ADMINISTRATOR_OF_BOTH,
            Field.YES,
            Field.TOPICS,
            Field.PEER,
            Field.SOURCE,
            Field.ACTIVE,
            Field.ACCEPT,
            Field.CONFIRM_LOSS,
            Field.CONFIRM_CONSUMERS,
            Field.TIMEOUT,
            Field.DRY_RUN);

    /** The least that a caller must be. */
    enum Role {
        READER("DESCRIBE on the mirror"),
        OWNER("ALTER on the mirror and its topics"),
        ADMINISTRATOR("ALTER on the cluster"),
        /** A reversal creates or starts a mirror on the other cluster, with patterns and group sync. */
        ADMINISTRATOR_OF_BOTH("ALTER on both clusters");

        final String needs;

        Role(String needs) {
            this.needs = needs;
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

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    final List<Field> fields;

    private final Pattern pattern;

    Route(String method, String path, Role role, Field... fields) {
        this.method = method;
        this.path = "/v1/mirrors" + path;
        this.role = role;
        this.fields = List.of(fields);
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
            case VERIFY -> List.of(VerifyReport.class, ChangeReport.class);
            case VERIFY_STATUS -> List.of(VerifyReport.class);
            case SYNC -> List.of(SyncNowReport.class);
            case FAILOVER -> List.of(ChangeReport.class, RecoveryPointReport.class);
            case CREATE, PLAN_SWITCHOVER, SWITCHOVER, FAILBACK -> List.of(ChangeReport.class, CheckReport.class);
            case PLAN_FAILBACK, CONFIG, DELETE, START, STOP, PAUSE, RESUME, RECOVER, PROMOTE, END_DRILL ->
                List.of(ChangeReport.class);
        };
    }
}
