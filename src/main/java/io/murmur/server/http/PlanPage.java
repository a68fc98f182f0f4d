package io.murmur.server.http;

import io.murmur.cluster.plan.PlanRefused;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.RebuildDocument;
import io.murmur.server.http.status.StatusJson;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.jspecify.annotations.Nullable;

/// Handles `/plan`. A GET request returns the members of the cluster and the planned changes. A POST request executes
/// an action of `murmur plan`, or `murmur rebuild-region`.
///
/// A POST request must come from the node's own machine, unless `murmur.http.remote-plans` admits it. It must also
/// contain the cluster id, which a web page in a browser on that machine does not know.

final class PlanPage {

    static final String PATH = "/plan";

    private final Supplier<@Nullable PlanService> planService;
    private final boolean allowsRemotePlans;

    /// @param allowsRemotePlans whether users with a password may POST from other machines. All connections must be
    ///     encrypted then.
    PlanPage(Supplier<@Nullable PlanService> planService, boolean allowsRemotePlans) {
        this.allowsRemotePlans = allowsRemotePlans;
        this.planService = planService;
    }

    CompletionStage<HttpResponse> handle(HttpRequest request) {
        PlanService service = planService.get();
        if (service == null) {
            return textResponse(
                    503,
                    "This node belongs to no cluster yet; /health/ready says what it waits for. Send plans to another"
                            + " member.");
        } else if (request.method().equals(HttpMethods.GET)) {
            // Showing a draft recomputes its plan, which may be slow, so use another thread.
            return CompletableFuture.supplyAsync(() -> planResponse(service.currentPlan()), Thread::startVirtualThread);
        } else if (!request.method().equals(HttpMethods.POST)) {
            return textResponse(405, "Use GET to see the plan, POST to change it.");
        } else if (!mayChangeCluster(request)) {
            return textResponse(
                    403,
                    "A cluster is changed only from the machine of a node: run murmur plan there. Other machines need"
                            + " murmur.http.remote-plans = on, murmur.tls.clients = required and a password.");
        }
        return executeAction(request.getUri().query(), service);
    }

    private boolean mayChangeCluster(HttpRequest request) {
        return LocalRequests.isFromLocalMachine(request)
                || (allowsRemotePlans
                        && request.getAttribute(HttpAccess.AUTHENTICATED_USER).isPresent());
    }

    private static CompletionStage<HttpResponse> executeAction(Query query, PlanService service) {
        String action = query.getOrElse("action", "");
        // The arguments of the action arrive as repeated parameters: `word=a&word=b`.
        List<String> arguments = query.toList().stream()
                .filter(pair -> pair.first().equals("word"))
                .map(pair -> pair.second())
                .toList();
        if (!query.getOrElse("cluster", "").equals(service.clusterId())) {
            return textResponse(400, "The parameter cluster must be the id of this node's cluster.");
        } else if (arguments.stream().anyMatch(argument -> argument.chars().anyMatch(Character::isISOControl))) {
            return textResponse(400, "The parameter word must not have control characters.");
        } else if (action.equals("token")) {
            return textResponse(200, service.joinToken());
        }
        CompletionStage<HttpResponse> response = action.equals(RebuildDocument.ACTION)
                ? service.rebuildRegion(arguments)
                        .thenApply(rebuild -> HttpRoutes.jsonResponse(200, StatusJson.write(rebuild)))
                : service.execute(action, arguments).thenApply(PlanPage::planResponse);
        return response.exceptionally(failure -> {
            if (failure.getCause() instanceof PlanRefused refused) {
                return HttpRoutes.textResponse(409, "Not done: " + refused.getMessage() + ".");
            }
            throw new CompletionException(failure);
        });
    }

    private static HttpResponse planResponse(PlanDocument plan) {
        return HttpRoutes.jsonResponse(200, StatusJson.write(plan));
    }

    private static CompletionStage<HttpResponse> textResponse(int code, String text) {
        return CompletableFuture.completedFuture(HttpRoutes.textResponse(code, text));
    }
}
