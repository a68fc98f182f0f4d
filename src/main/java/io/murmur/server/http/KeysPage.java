package io.murmur.server.http;

import io.murmur.machine.Key;
import io.murmur.server.http.status.KeysDocument;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.StatusJson;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/// Handles `GET /keys`, which lists the names of keys page by page.
final class KeysPage {

    static final String PATH = "/keys";

    /// A partition, and a hash in hexadecimal.
    private static final Pattern CURSOR = Pattern.compile("([0-9]{1,5})-([0-9a-f]{1,16})");

    private static final int HEXADECIMAL = 16;

    private final NodeView view;
    private final NodeView.Agreement agreement;

    KeysPage(NodeView view, NodeView.Agreement agreement) {
        this.view = view;
        this.agreement = agreement;
    }

    /// Returns the response to a request with these parameters.
    ///
    /// @throws IllegalArgumentException if a parameter is invalid; the message is meant for the user
    CompletionStage<HttpResponse> handle(Query query) {
        int database = KeyQuery.parseDatabase(query);
        KeyListing.Position from = parseCursor(query.getOrElse("cursor", "0-0"));
        KeyListing listing = view.keyListing();
        NodeStatus.Databases databases = view.databases();
        // A recovering node may not know yet which users were disabled on other nodes.
        if (listing == null || databases == null || !view.readiness().isReady()) {
            return CompletableFuture.completedFuture(
                    HttpRoutes.textResponse(503, "This node is not ready yet; ask another one."));
        } else if (database > 0 && !databases.on()) {
            throw new IllegalArgumentException("This cluster has only database 0.");
        }
        return listing.list(database, query.getOrElse("match", "*"), from).thenApply(this::responseOf);
    }

    private KeyListing.Position parseCursor(String text) {
        Matcher cursor = CURSOR.matcher(text);
        if (!cursor.matches()
                || Integer.parseInt(cursor.group(1))
                        >= agreement.partitionMap().partitions().count()) {
            throw new IllegalArgumentException("The parameter cursor must be that of an earlier response.");
        }
        return new KeyListing.Position(
                Integer.parseInt(cursor.group(1)), Long.parseUnsignedLong(cursor.group(2), HEXADECIMAL));
    }

    private HttpResponse responseOf(KeyListing.Result result) {
        return switch (result) {
            case KeyListing.Page(var keys, var examined, var next) ->
                HttpRoutes.jsonResponse(
                        200,
                        StatusJson.write(new KeysDocument(
                                KeysDocument.FORMAT,
                                keys.stream().map(this::describe).toList(),
                                examined,
                                next == null ? null : next.partition() + "-" + Long.toHexString(next.hash()))));
            case KeyListing.Unavailable(var partition) ->
                HttpRoutes.textResponse(
                        503, "Not done: too few replicas of partition " + partition + " have replied. Try again.");
            case KeyListing.TooComplex() ->
                HttpRoutes.textResponse(400, "The pattern takes too long to match; use a shorter one.");
        };
    }

    private KeysDocument.Entry describe(Key key) {
        return new KeysDocument.Entry(
                Preview.ofName(key), agreement.namespaces().of(key).name());
    }
}
