package io.murmur.server.http;

import io.murmur.leaderless.audit.AuditRefused;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.server.http.regions.RegionAnalysis;
import io.murmur.server.http.status.Liveness;
import io.murmur.server.http.status.RegionFacts;
import io.murmur.server.http.status.StatusJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Allow;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Routes each HTTP request to the handler of its path. [HttpAccess] has already checked the user's permission.
///
/// Most responses are built from memory without waiting. The exceptions are pages that need replies from other nodes
/// or data from the disk.
final class HttpRoutes {

    private static final Logger LOG = LoggerFactory.getLogger(HttpRoutes.class);

    private static final String LIVE = "/health/live";
    private static final String READY = "/health/ready";
    static final String STATUS = "/status";
    static final String METRICS = "/metrics";
    static final String VERIFY = "/verify";
    static final String EXPLAIN = "/explain";
    static final String CUTS = "/cuts";
    static final String OVERVIEW = "/overview";
    static final String COMMANDS = "/commands";
    static final String REGIONS = "/regions";
    static final String REGION_FACTS = "/regions/facts";
    private static final String ALL_PATHS = String.join(
            ", ",
            List.of(
                    LIVE,
                    READY,
                    STATUS,
                    VERIFY,
                    EXPLAIN,
                    CUTS,
                    REGIONS,
                    DatabasesPage.PATH,
                    RecoverPage.PATH,
                    PlanPage.PATH,
                    TransactionsPage.PATH,
                    METRICS,
                    OVERVIEW,
                    COMMANDS,
                    KeysPage.PATH));

    private static final String PARTITIONS_PARAMETER = "partitions";
    private static final ContentType PROMETHEUS_CONTENT_TYPE =
            ContentTypes.parse("text/plain; version=0.0.4; charset=utf-8");
    private static final RawHeader NO_STORE = RawHeader.create("Cache-Control", "no-store");
    private static final RawHeader NO_SNIFF = RawHeader.create("X-Content-Type-Options", "nosniff");

    private final NodeView view;
    private final Supplier<String> metrics;
    private final RecoverPage recoverPage;
    private final PlanPage planPage;

    HttpRoutes(NodeView view, Supplier<String> metrics, RecoverPage recoverPage, PlanPage planPage) {
        this.recoverPage = recoverPage;
        this.planPage = planPage;
        this.view = view;
        this.metrics = metrics;
    }

    CompletionStage<HttpResponse> handle(HttpRequest request) {
        return route(request)
                .exceptionally(failure -> {
                    LOG.error("GET {} failed", request.getUri().path(), failure);
                    return textResponse(500, "The request failed. See the log of the node for the cause.");
                })
                .thenApply(response -> response.addHeader(NO_STORE).addHeader(NO_SNIFF));
    }

    private CompletionStage<HttpResponse> route(HttpRequest request) {
        try {
            // These four pages accept POST requests, and check the method themselves. All others are read-only.
            if (request.getUri().path().equals(RecoverPage.PATH)) {
                return recoverPage.handle(request);
            } else if (request.getUri().path().equals(PlanPage.PATH)) {
                return planPage.handle(request);
            } else if (request.getUri().path().equals(TransactionsPage.PATH)) {
                return new TransactionsPage(view).handle(request);
            } else if (request.getUri().path().equals(DatabasesPage.PATH)) {
                return CompletableFuture.completedFuture(new DatabasesPage(view).handle(request));
            }
            HttpResponse refusal = rejectUnlessPlainGet(request).orElse(null);
            if (refusal != null) {
                return CompletableFuture.completedFuture(refusal);
            }
            return switch (request.getUri().path()) {
                case VERIFY -> withAgreement(agreement -> verification(request, agreement));
                case EXPLAIN -> withAgreement(agreement -> explanation(request, agreement));
                case KeysPage.PATH ->
                    withAgreement(agreement -> new KeysPage(view, agreement)
                            .handle(request.getUri().query()));
                case CUTS ->
                    withAgreement(agreement -> view.outagesWithConflicts()
                            .thenApply(outages ->
                                    jsonResponse(200, StatusJson.write(OutageReport.of(view, agreement, outages)))));
                case OVERVIEW -> overview(request.getUri().query());
                case REGIONS -> withRegionFacts(facts -> StatusJson.write(RegionAnalysis.of(List.of(facts))));
                case REGION_FACTS -> withRegionFacts(StatusJson::write);
                default -> CompletableFuture.completedFuture(routeInMemory(request));
            };
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /// Returns an error response unless the request is a GET without a body.
    private static Optional<HttpResponse> rejectUnlessPlainGet(HttpRequest request) {
        if (!request.method().equals(HttpMethods.GET)) {
            String method = request.method().value();
            HttpResponse refusal =
                    textResponse(405, method + " is not allowed: this path is read-only; use GET or HEAD.");
            return Optional.of(refusal.addHeader(Allow.create(HttpMethods.GET, HttpMethods.HEAD)));
        }
        return request.entity().isKnownEmpty()
                ? Optional.empty()
                : Optional.of(textResponse(400, "GET takes no body here; send the request without one."));
    }

    /// Handles the paths whose responses are built from memory, without waiting.
    private HttpResponse routeInMemory(HttpRequest request) {
        return switch (request.getUri().path()) {
            case LIVE -> liveness();
            case READY -> readiness();
            case STATUS -> status(request);
            case METRICS ->
                HttpResponse.create().withEntity(HttpEntities.create(PROMETHEUS_CONTENT_TYPE, bytes(metrics.get())));
            case COMMANDS -> jsonResponse(200, StatusJson.write(DashboardReport.commands(view)));
            default ->
                Objects.requireNonNullElseGet(
                        DashboardFiles.find(request.getUri().path()),
                        () -> textResponse(
                                404,
                                "There is no page at this path. The pages are " + ALL_PATHS
                                        + ", and the dashboard at /."));
        };
    }

    private HttpResponse liveness() {
        String stuckReason = view.stuckReason();
        return jsonResponse(
                stuckReason == null ? 200 : 503, StatusJson.write(new Liveness(stuckReason == null, stuckReason)));
    }

    private HttpResponse readiness() {
        NodeView.Readiness readiness = view.readiness();
        return jsonResponse(readiness.isReady() ? 200 : 503, StatusJson.write(StatusReport.health(readiness)));
    }

    private HttpResponse status(HttpRequest request) {
        String parameter = request.getUri().query().getOrElse(PARTITIONS_PARAMETER, "false");
        return switch (parameter) {
            case "true" -> jsonResponse(200, StatusJson.write(StatusReport.of(view, true)));
            case "false" -> jsonResponse(200, StatusJson.write(StatusReport.of(view, false)));
            default -> textResponse(400, "The parameter partitions must be true or false.");
        };
    }

    /// Responds with the dashboard's overview. It is computed on a thread of its own, because the history takes a while
    /// in a large cluster.
    private CompletionStage<HttpResponse> overview(Query query) {
        try {
            boolean withNamespaces = VerifyQuery.parseFlag("namespaces", query.getOrElse("namespaces", "false"));
            boolean withHistory = VerifyQuery.parseFlag("history", query.getOrElse("history", "false"));
            return CompletableFuture.supplyAsync(
                    () -> jsonResponse(
                            200, StatusJson.write(DashboardReport.overview(view, withNamespaces, withHistory))),
                    Thread::startVirtualThread);
        } catch (IllegalArgumentException invalid) {
            return CompletableFuture.completedFuture(textResponse(400, String.valueOf(invalid.getMessage())));
        }
    }

    /// Runs a handler that needs the cluster's settings. Responds with 503 if this node is not in a cluster yet, and
    /// with 400 if the handler rejects a parameter.
    private CompletionStage<HttpResponse> withAgreement(
            Function<NodeView.Agreement, CompletionStage<HttpResponse>> handler) {
        NodeView.Agreement agreement = view.agreement();
        if (agreement == null) {
            return CompletableFuture.completedFuture(
                    textResponse(503, "This node belongs to no cluster yet; /health/ready says what it waits for."));
        }
        try {
            return handler.apply(agreement).exceptionally(HttpRoutes::auditRefusal);
        } catch (IllegalArgumentException invalid) {
            return CompletableFuture.completedFuture(textResponse(400, String.valueOf(invalid.getMessage())));
        }
    }

    /// Responds with a document about regions. It is computed on a thread of its own, because that takes a while in a
    /// large cluster, and the health checks must not wait for it.
    private CompletionStage<HttpResponse> withRegionFacts(Function<RegionFacts, byte[]> toJson) {
        return withAgreement(agreement -> CompletableFuture.supplyAsync(
                () -> jsonResponse(200, toJson.apply(RegionsReport.of(view, agreement))), Thread::startVirtualThread));
    }

    /// Turns a refused audit into a 503 response. Rethrows any other failure.
    private static HttpResponse auditRefusal(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof AuditRefused auditRefusal) {
            return textResponse(503, "Not done: " + auditRefusal.getMessage() + ".");
        }
        throw new CompletionException(cause);
    }

    private CompletionStage<HttpResponse> verification(HttpRequest request, NodeView.Agreement agreement) {
        VerifyQuery query = VerifyQuery.parse(
                request.getUri().query(), agreement.partitionMap().partitions().count());
        // A link can count as up although nothing answers over it. Only the first request waits for such nodes.
        Set<NodeId> silent = new TreeSet<>();
        view.linkedNames().forEach((node, name) -> {
            if (query.silent().contains(name)) {
                silent.add(node);
            }
        });
        return view.verify(query.partitions(), query.readRows(), query.ticket(), silent)
                .thenApply(auditResult -> jsonResponse(
                        200,
                        StatusJson.write(new VerificationReport(view, agreement)
                                .build(auditResult, query.readRows(), query.includeAgreed()))));
    }

    private CompletionStage<HttpResponse> explanation(HttpRequest request, NodeView.Agreement agreement) {
        if (view.readiness().state() == NodeView.State.RECOVERING) {
            // This page shows values, and a recovering node may not know yet which users were disabled on other
            // nodes.
            return CompletableFuture.completedFuture(textResponse(503, "This node is not ready yet; ask another one."));
        }
        Key key = KeyQuery.parse(request.getUri().query());
        boolean isLocal =
                VerifyQuery.parseFlag("local", request.getUri().query().getOrElse("local", "false"));
        return view.explain(key, isLocal).thenApply(keyState -> switch (keyState) {
            case NodeView.LeaderlessKey(var report) ->
                jsonResponse(200, StatusJson.write(ExplanationReport.of(view, agreement, report)));
            case NodeView.ConsensusKey consensusKey ->
                jsonResponse(200, StatusJson.write(ConsensusExplanationReport.of(view, agreement, consensusKey)));
        });
    }

    static HttpResponse jsonResponse(int code, String text) {
        return jsonResponse(code, bytes(text));
    }

    static HttpResponse jsonResponse(int code, byte[] bytes) {
        return HttpResponse.create()
                .withStatus(StatusCodes.get(code))
                .withEntity(HttpEntities.create(ContentTypes.APPLICATION_JSON, bytes));
    }

    /// Creates a plain-text response with this status code.
    static HttpResponse textResponse(int code, String text) {
        return HttpResponse.create()
                .withStatus(StatusCodes.get(code))
                .withEntity(HttpEntities.create(ContentTypes.TEXT_PLAIN_UTF8, bytes(text + "\n")));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
