package io.murmur.server.http;

import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/// Handles `/databases`. A POST request enables the numbered databases of the cluster. `/status` shows whether they
/// are enabled.
///
/// The request must come from the node's own machine. It must also contain the cluster id, which a web page in a
/// browser on that machine does not know.
final class DatabasesPage {

    static final String PATH = "/databases";

    private final NodeView view;

    DatabasesPage(NodeView view) {
        this.view = view;
    }

    HttpResponse handle(HttpRequest request) {
        NodeView.Agreement agreement = view.agreement();
        if (agreement == null) {
            return HttpRoutes.textResponse(
                    503, "This node belongs to no cluster yet; /health/ready says what it waits for.");
        } else if (!request.method().equals(HttpMethods.POST)) {
            return HttpRoutes.textResponse(
                    405, "Use POST to enable databases; /status shows whether they are enabled.");
        } else if (!LocalRequests.isFromLocalMachine(request)) {
            return HttpRoutes.textResponse(
                    403, "Databases can be enabled only from the machine of a node: run murmur databases there.");
        } else if (!request.getUri()
                .query()
                .getOrElse("cluster", "")
                .equals(agreement.cluster().toString())) {
            return HttpRoutes.textResponse(400, "The parameter cluster must be the id of this node's cluster.");
        }
        return view.enableDatabases()
                ? HttpRoutes.jsonResponse(200, "{\"on\":true}")
                : HttpRoutes.textResponse(
                        409, "Not done: not all nodes of the cluster support databases yet; upgrade the others first.");
    }
}
