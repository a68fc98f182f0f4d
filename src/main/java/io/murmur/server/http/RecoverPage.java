package io.murmur.server.http;

import io.murmur.server.http.status.RecoveryDocument;
import io.murmur.server.http.status.StatusJson;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.jspecify.annotations.Nullable;

/// Handles `/recover`, which `murmur recover` uses after data directories were lost.
///
/// A GET request returns what data this node has left. With the parameter `nodes`, it checks whether all nodes
/// except the listed ones may be declared lost. With `compare=TICKET` too, it compares the rows of the listed nodes.
/// A POST request declares the other nodes lost. It first discards the replicas in the parameter `discard`, a list of
/// `GROUP:GENERATION:NODE`.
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
        List<String> survivors = List.of(survivorNames.split(","));
        try {
            return isPost
                    ? declare(recoveryService, survivors, query.getOrElse("discard", ""))
                    : check(recoveryService, survivors, request);
        } catch (IllegalArgumentException _) {
            return HttpRoutes.textResponse(
                    400, "The parameter compare must be a number, and discard a list of GROUP:GENERATION:NODE.");
        }
    }

    /// Handles a dry run.
    private static HttpResponse check(RecoveryService service, List<String> survivors, HttpRequest request) {
        String ticket = request.getUri().query().getOrElse("compare", "");
        if (ticket.isEmpty()) {
            return replyTo(service, service.declareOthersLost(survivors, false));
        }
        List<SurvivingRows.Group> groups = service.rows().compare(survivors, Long.parseLong(ticket));
        // Values are shown only to a user who could also read them from the disk.
        var report = new RowDisputesReport(service.rows()::nameOf, LocalRequests.isFromLocalMachine(request));
        RecoveryDocument document = service.remainingData();
        return HttpRoutes.jsonResponse(
                200, StatusJson.write(groups == null ? document : document.withRows(report.build(groups))));
    }

    private static HttpResponse declare(RecoveryService service, List<String> survivors, String discard) {
        if (!discard.isEmpty()) {
            List<SurvivingRows.Replica> replicas = Stream.of(discard.split(",", -1))
                    .map(RecoverPage::parseReplica)
                    .toList();
            // Nothing is discarded for a recovery that will be refused.
            String refusalReason = service.declareOthersLost(survivors, false);
            if (refusalReason != null) {
                return replyTo(service, refusalReason);
            } else if (!service.rows().discard(replicas)) {
                return replyTo(
                        service, "a node has not confirmed that it has discarded its replica; run the command again");
            }
        }
        return replyTo(service, service.declareOthersLost(survivors, true));
    }

    private static SurvivingRows.Replica parseReplica(String text) {
        String[] parts = text.split(":", 3);
        if (parts.length < 3 || parts[0].startsWith("-")) {
            throw new IllegalArgumentException(text);
        }
        return new SurvivingRows.Replica(Integer.parseInt(parts[0]), parts[2], Long.parseLong(parts[1]));
    }

    private static HttpResponse replyTo(RecoveryService service, @Nullable String refusalReason) {
        return refusalReason == null
                ? HttpRoutes.jsonResponse(200, StatusJson.write(service.remainingData()))
                : HttpRoutes.textResponse(409, "Not done: " + refusalReason + ".");
    }
}
