// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Peers;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.server.access.BroadAcls;
import io.kmirrord.cli.server.access.Credentials;
import io.kmirrord.cli.server.access.KnownCallers;
import io.kmirrord.cli.server.access.LoginThrottle;
import io.kmirrord.cli.server.access.Permissions;
import io.kmirrord.cli.server.http.ApiRequest;
import io.kmirrord.cli.server.http.ApiResponse;
import io.kmirrord.cli.server.http.HttpListener;
import io.kmirrord.cli.server.http.Slots;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Handles the requests of the admin API: Kafka authenticates and authorizes the caller, and the operation then runs as the server's own
 * principal. Thread-safe; blocks.
 */
public final class AdminApi implements AutoCloseable {
    private static final String ANONYMOUS = "User:ANONYMOUS";
    private static final Pattern DRY_RUN = Pattern.compile("\"dryRun\"\\s*:\\s*true");

    private final Invocation server;
    private final Permissions.Source kafka;
    private final boolean evaluation;
    private final String claim;
    private final LoginThrottle logins;
    private final Slots requests = new Slots(HttpListener.MAX_REQUESTS, 4);
    private final Slots urgentRequests = new Slots(HttpListener.MAX_REQUESTS, 4);
    private final Slots polls = new Slots(HttpListener.MAX_REQUESTS, 4);
    private final KnownCallers known = new KnownCallers();
    private final BroadAcls broadAcls = new BroadAcls();
    private final Operations operations = new Operations();
    private final JsonNode openApi = OpenApi.document();

    /**
     * Does not connect yet.
     *
     * @param server its notes are the server's log
     * @param evaluation whether callers are not authenticated
     * @param claim of a JWT, which names the principal
     */
    public AdminApi(Invocation server, Permissions.Source kafka, boolean evaluation, String claim) {
        this.server = server;
        this.kafka = kafka;
        this.evaluation = evaluation;
        this.claim = claim;
        this.logins = new LoginThrottle(server.clock());
    }

    /** Returns the slots for a request that has not been authenticated yet. Does not block. */
    public HttpListener.Lane lane(ApiRequest request) {
        if (!isUrgent(request)) {
            return HttpListener.Lane.ORDINARY;
        }
        return known.contains(request) ? HttpListener.Lane.RESERVED : HttpListener.Lane.URGENT;
    }

    private static boolean isUrgent(ApiRequest request) {
        Route.Target target = Route.at(request.path()).get(request.method());
        // A dry run keeps its slot while it waits for the coordinator.
        return target != null
                && target.route().isUrgent()
                && !DRY_RUN.matcher(request.body()).find();
    }

    /** Returns the response; only a bug is thrown. */
    public ApiResponse handle(ApiRequest request) {
        if (request.method().equals("GET") && request.path().equals(OpenApi.PATH)) {
            return ApiResponse.ok(openApi);
        }
        Map<String, Route.Target> routes = Route.at(request.path());
        Route.Target target = routes.get(request.method());
        if (target == null) {
            ApiResponse missing = ApiResponse.of(CliError.API_NOT_FOUND.with("route"));
            return routes.isEmpty()
                    ? missing
                    : new ApiResponse(405, missing.body(), Map.of("Allow", String.join(", ", routes.keySet())));
        }
        // A rejected user name is not logged, because it can be a mistyped password.
        String principal = "-";
        ApiResponse response;
        try {
            Optional<Credentials> credentials =
                    evaluation ? Optional.empty() : Optional.of(Credentials.of(request.header("authorization"), claim));
            try (Permissions caller = login(server.cluster(), request, credentials)) {
                known.add(request);
                principal = principal(credentials);
                response = new Call(request, target, credentials, caller).limited();
            }
        } catch (CliException e) {
            if (e.error() == CliError.API_UNAUTHENTICATED) {
                known.remove(request);
            }
            response = ApiResponse.of(e);
        }
        log(request, principal, request.method() + " " + target.path() + " " + response.status());
        return response;
    }

    private Permissions login(Endpoint cluster, ApiRequest request, Optional<Credentials> credentials) {
        Supplier<Permissions> login = () -> kafka.open(config(cluster), credentials);
        return credentials
                .filter(one -> !known.contains(request))
                .map(one -> logins.attempt(cluster.name().orElse(""), request.address(), one, login))
                .orElseGet(login);
    }

    /** The error would show the server's files to a caller who is not authenticated yet. */
    private StateTopicConfig config(Endpoint cluster) {
        try {
            return cluster.config();
        } catch (CliException e) {
            server.note(e.detail());
            throw CliError.CANNOT_SERVE.with("the server's client configuration cannot be read; see its log");
        }
    }

    private static String principal(Optional<Credentials> credentials) {
        return credentials.map(Credentials::principal).orElse(ANONYMOUS);
    }

    private void log(ApiRequest request, String principal, String text) {
        server.note(Durations.utc(server.clock().millis()) + " " + request.address() + " " + principal + " "
                + Printable.line(text));
    }

    @Override
    public void close() {
        operations.close();
    }

    /** The request of an authenticated caller. */
    private final class Call {
        private final ApiRequest request;
        private final Route.Target target;
        private final Optional<Credentials> credentials;
        private final Permissions caller;
        private final String principal;
        private final String mirror;
        private final AccessRules rules;

        Call(ApiRequest request, Route.Target target, Optional<Credentials> credentials, Permissions caller) {
            this.request = request;
            this.target = target;
            this.credentials = credentials;
            this.caller = caller;
            this.principal = principal(credentials);
            this.mirror = target.mirror();
            // The brokers choose the claim of a token that names its principal.
            boolean certain = credentials.filter(Credentials::bearer).isEmpty();
            this.rules = new AccessRules(caller, new Grantee(principal, certain, ""), mirror);
        }

        ApiResponse limited() {
            Slots slots = target.route() == Route.OPERATION ? polls : isUrgent(request) ? urgentRequests : requests;
            if (!slots.take(principal)) {
                throw slots.exhausted("requests", "principal");
            }
            try (LazyState state = new LazyState(this::open)) {
                return respond(state);
            } catch (CliException e) {
                ApiResponse failed = ApiResponse.of(e);
                // The server's own Kafka errors can name its principal, addresses and any record.
                return failed.status() >= 500 || failed.status() == 409
                        ? failure(e, () -> new Disclosure(Visibility.NONE, mirror, true))
                        : failed;
            } finally {
                slots.release(principal);
            }
        }

        private ApiResponse respond(LazyState state) {
            rules.requireRole(target.route());
            Input input = Input.of(target.route(), request);
            if (target.route().changes() && !input.isFailover()) {
                broadAcls.ofCaller(principal, caller).ifPresent(warning -> log(request, principal, warning));
            }
            if (target.route() == Route.OPERATION) {
                Receipt found = operations
                        .find(state, mirror, target.id(), server.clock())
                        .filter(one ->
                                caller.isAdministrator() || one.operation().by().equals(principal))
                        .orElseThrow(() -> CliError.API_NOT_FOUND.with("operation"));
                return ApiResponse.ok(shown(state, found));
            }
            if (input.isQuery()) {
                return query(state, input);
            }
            String id = Operations.id(principal, mirror, request.header("idempotency-key"));
            Receipt receipt =
                    operations.submit(invocation(server.cluster()), state, input, id, () -> admit(state, input));
            return new ApiResponse(
                    202,
                    shown(state, receipt),
                    Map.of("Location", receipt.operation().url()));
        }

        private ApiResponse query(LazyState state, Input input) {
            Actions.Action action = admit(state, input);
            Supplier<Disclosure> disclosure = () -> disclosure(state, input.quotesCoordinator());
            if (target.route() != Route.CREATE) {
                // If it cannot be opened, the disclosure of that error must not retry.
                state.get();
            }
            try {
                return ApiResponse.ok(shown(action.run(state), disclosure));
            } catch (CliException e) {
                return failure(e, disclosure);
            }
        }

        /** Completes the authorization with the mirror's data in the state topic. */
        private Actions.Action admit(LazyState state, Input input) {
            // A failover reads its source among the named clusters, to find out whether an RPO limit was released.
            Endpoint cluster = server.cluster();
            Admission admission = new Admission(input, mirror, caller.isAdministrator());
            if (EnumSet.of(Route.LIST, Route.CREATE, Route.HISTORY).contains(target.route())) {
                admission.requireCounts(0);
            } else {
                MirrorSnapshot facts = state.get()
                        .readToEnd(view -> view.mirror(mirror).map(found -> MirrorSnapshot.of(view, mirror)))
                        .orElseThrow(rules::unknown);
                admission.requireCounts(Math.max(
                        facts.topics().size(), facts.definition().includes().size()));
                rules.requireScope(input, facts);
                if (target.route().role == Route.Role.ADMINISTRATOR_OF_BOTH) {
                    cluster = new CallerEndpoint(cluster, authorizedPeer(state.get(), input, facts));
                }
            }
            Actions.Action action = new Actions(invocation(cluster), input).action(state);
            if (!input.isQuery()) {
                admission.requireQuota(state.get(), server.clock().millis());
            }
            return action;
        }

        private Endpoint authorizedPeer(Destination destination, Input input, MirrorSnapshot facts) {
            if (server.cluster().name().isEmpty()) {
                throw CliError.NO_PEER.withRemedy(
                        "start the server with --cluster NAME", mirror, "the server's cluster has no name");
            }
            Endpoint peer = server.cluster()
                    .peer(input.text(Field.PEER)
                            .or(() -> Optional.ofNullable(
                                    facts.definition().config().get(SourceSettings.PROFILE)))
                            .orElseThrow(() -> CliError.NO_PEER.withRemedy(
                                    "add the field peer", mirror, "it has no source profile")));
            Peers.requireRunning(invocation(server.cluster()), destination, peer);
            try (Permissions there = login(peer, request, credentials)) {
                if (!there.isAdministrator()) {
                    throw rules.needsAdministrator(
                            target.route().role.needs, peer.name().orElse("the peer"));
                }
            } catch (CliException e) {
                throw e.error() == CliError.API_UNAUTHENTICATED
                        ? CliError.API_FORBIDDEN.withRemedy(
                                "have an administrator create the user on the other cluster, with the same credentials",
                                "credentials that both clusters accept")
                        : e;
            }
            return peer;
        }

        private Destination open() {
            Invocation call = invocation(server.cluster());
            return target.route().worksInOutage()
                    ? call.openReadable(Optional.of(mirror).filter(name -> !name.isEmpty()))
                    : call.open(target.route() == Route.CREATE);
        }

        private Invocation invocation(Endpoint cluster) {
            Supplier<Stamp> stamps = () -> {
                Stamp own = server.stamp();
                return new Stamp(
                        own.operationId(),
                        own.nowMs(),
                        new Operator(
                                principal, request.address(), own.operator().clientVersion()));
            };
            return new Invocation(
                    mirror,
                    cluster,
                    server.destinations(),
                    server.clock(),
                    stamps,
                    line -> log(request, principal, line),
                    false,
                    false);
        }

        private ApiResponse failure(CliException failure, Supplier<Disclosure> disclosure) {
            log(request, principal, failure.detail());
            ApiResponse whole = ApiResponse.of(failure);
            return new ApiResponse(whole.status(), shown(whole.body(), disclosure), whole.headers());
        }

        private Object shown(LazyState state, Receipt receipt) {
            OperationReport operation = receipt.operation();
            return operation.exitCode() == null
                    ? operation
                    : shown(operation, () -> disclosure(state, receipt.quotesCoordinator()));
        }

        private Object shown(Object document, Supplier<Disclosure> disclosure) {
            return caller.isAdministrator() ? document : disclosure.get().apply(document);
        }

        private Disclosure disclosure(LazyState state, boolean quotesCoordinator) {
            return new Disclosure(Visibility.of(caller, state.get(), mirror), mirror, quotesCoordinator);
        }
    }
}
