package io.murmur.server.http;

import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.TransactionsDocument;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/// Handles `/transactions`. A GET request lists the blocked transactions. A POST request resolves the blocked
/// transactions of one coordinator.
///
/// A POST request must come from the node's own machine. It must also contain the cluster id, which a web page in a
/// browser on that machine does not know.
final class TransactionsPage {

    static final String PATH = "/transactions";

    private final NodeView view;

    TransactionsPage(NodeView view) {
        this.view = view;
    }

    CompletionStage<HttpResponse> handle(HttpRequest request) {
        NodeView.Agreement agreement = view.agreement();
        TransactionService service = view.transactions();
        Query query = request.getUri().query();
        if (agreement == null || service == null) {
            return errorResponse(503, "This node belongs to no cluster yet; /health/ready says what it waits for.");
        } else if (request.method().equals(HttpMethods.GET)) {
            return CompletableFuture.completedFuture(jsonResponse(new TransactionReport(service).describeAll()));
        } else if (!request.method().equals(HttpMethods.POST)) {
            return errorResponse(405, "Use GET to list blocked transactions, POST to resolve them.");
        } else if (!LocalRequests.isFromLocalMachine(request)) {
            return errorResponse(
                    403, "Transactions are resolved only from the machine of a node: run murmur transactions there.");
        } else if (!query.getOrElse("cluster", "").equals(agreement.cluster().toString())) {
            return errorResponse(400, "The parameter cluster must be the id of this node's cluster.");
        }
        String node = query.getOrElse("resolve", "");
        return node.isEmpty()
                ? errorResponse(400, "The parameter resolve must be the name or the id of a node.")
                : resolve(service, node);
    }

    private static CompletionStage<HttpResponse> resolve(TransactionService service, String nameOrId) {
        TransactionReport report = new TransactionReport(service);
        // A name can match several nodes, because a replacement may have the name of the node that it replaced.
        return report.nodesNamed(nameOrId).stream()
                .map(service::resolve)
                .reduce((first, second) -> first.thenCombine(second, TransactionsPage::union))
                .map(allOutcomes -> allOutcomes.thenApply(outcomes -> jsonResponse(report.describeOutcomes(outcomes))))
                .orElseGet(() -> errorResponse(
                        409,
                        "Not done: no node with the name or id \"" + nameOrId
                                + "\" is known. murmur transactions lists the coordinators of blocked transactions."));
    }

    private static Map<TransactionId, Resolution> union(
            Map<TransactionId, Resolution> first, Map<TransactionId, Resolution> second) {
        Map<TransactionId, Resolution> merged = new LinkedHashMap<>(first);
        merged.putAll(second);
        return merged;
    }

    private static HttpResponse jsonResponse(TransactionsDocument document) {
        return HttpRoutes.jsonResponse(200, StatusJson.write(document));
    }

    private static CompletionStage<HttpResponse> errorResponse(int code, String text) {
        return CompletableFuture.completedFuture(HttpRoutes.textResponse(code, text));
    }
}
