package io.murmur.server.http;

import io.murmur.server.http.status.StatusJson;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.jspecify.annotations.Nullable;

/// Handles `/recover`, which `murmur recover` uses after data directories were lost.
///
/// A GET request returns what data this node has left. With the parameter `survivorNames`, it checks whether all nodes
/// except the listed ones may be declared lost. A POST request declares them lost.
///
/// A POST request must come from the node's own machine, because a user with access to that machine could also delete
/// the data.
final class RecoverPage {

    static final String PATH = "/recover";

    private final Supplier<@Nullable RecoveryService> recovery;

    RecoverPage(Supplier<@Nullable RecoveryService> recovery) {
        this.recovery = recovery;
    }

    CompletionStage<HttpResponse> handle(HttpRequest request) {
        return CompletableFuture.supplyAsync(() -> handleBlocking(request), Thread::startVirtualThread);
    }

    private HttpResponse handleBlocking(HttpRequest request) {
        RecoveryService recoveryService = recovery.get();
        boolean isPost = request.method().equals(HttpMethods.POST);
        if (recoveryService == null) {
            return HttpRoutes.textResponse(
                    503, "This node belongs to no cluster yet; /health/ready says what it waits for.");
        } else if (!isPost && !request.method().equals(HttpMethods.GET)) {
            return HttpRoutes.textResponse(405, "Use GET to check a recovery, POST to declare nodes lost.");
        } else if (isPost && !LocalRequests.isFromLocalMachine(request)) {
            return HttpRoutes.textResponse(
                    403,
                    "Data directories are declared lost only from the machine of a node: run murmur recover there.");
        }
        Query query = request.getUri().query();
        String survivorNames = query.getOrElse("nodes", "");
        if (survivorNames.isEmpty()
                && !isPost
                && query.getOrElse("progress", "").equals("true")) {
            return HttpRoutes.jsonResponse(200, StatusJson.write(recoveryService.progress()));
        } else if (survivorNames.isEmpty()) {
            return isPost
                    ? HttpRoutes.textResponse(400, "The parameter nodes must name the nodes that are left.")
                    : HttpRoutes.jsonResponse(200, StatusJson.write(recoveryService.remainingData()));
        } else if (isPost
                && !query.getOrElse("cluster", "")
                        .equals(recoveryService.remainingData().cluster())) {
            return HttpRoutes.textResponse(400, "The parameter cluster must be the id of this node's cluster.");
        }
        // A GET request is a dry run. Only a POST request declares the other nodes lost.
        String refusalReason = recoveryService.declareOthersLost(List.of(survivorNames.split(",")), isPost);
        return refusalReason == null
                ? HttpRoutes.jsonResponse(200, StatusJson.write(recoveryService.remainingData()))
                : HttpRoutes.textResponse(409, "Not done: " + refusalReason + ".");
    }
}
