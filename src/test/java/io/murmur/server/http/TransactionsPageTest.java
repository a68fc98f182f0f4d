package io.murmur.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.machine.NodeId;
import io.murmur.server.http.status.NodeStatus;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the request checks of `/transactions`, and the summary of blocked transactions in `/status`.
final class TransactionsPageTest {

    private final FakeNodeView view = new FakeNodeView(0);
    private final FakeTransactions transactions = view.transactions();

    @ParameterizedTest
    @CsvSource({
        "POST,   true,  cluster=OURS&resolve=b, 200, 0",
        "POST,   false, cluster=OURS&resolve=b, 403, 1",
        "POST,   true,  cluster=0123&resolve=b, 400, 1",
        "POST,   true,  resolve=b,              400, 1",
        "POST,   true,  cluster=OURS,           400, 1",
        "POST,   true,  cluster=OURS&resolve=x, 409, 1",
        "GET,    false, cluster=OURS&resolve=b, 200, 1",
        "DELETE, true,  cluster=OURS&resolve=b, 405, 1",
    })
    void resolvesOnlyForALocalPostWithTheClusterId(String method, boolean isLocal, String query, int code, int left) {
        transactions.block(FakeNodeView.id(1), "bank", 1_000, Resolution.COMMITTED);
        String cluster = Objects.requireNonNull(view.agreement()).cluster().toString();
        HttpRequest request = HttpRequest.create("/transactions?" + query.replace("OURS", cluster))
                .withMethod(HttpMethods.lookup(method).orElseThrow());
        RemoteAddress here = RemoteAddress.create(InetAddress.getLoopbackAddress());
        assertEquals(code, codeOf(isLocal ? request.addAttribute(AttributeKeys.remoteAddress, here) : request));
        assertEquals(left, transactions.blocked().size());
    }

    @Test
    void refusesWithoutACluster() {
        view.agreeOnNothing();
        assertEquals(503, codeOf(HttpRequest.create("/transactions")));
    }

    @Test
    void summarizesByCoordinatorAndNamespace() {
        assertNull(view.status().blockedTransactions());
        transactions.block(FakeNodeView.id(1), "bank", 1_000, Resolution.COMMITTED);
        transactions.block(FakeNodeView.id(1), "shop", 2_000, Resolution.COMMITTED);
        transactions.block(FakeNodeView.id(1), "bank", 4_500, Resolution.COMMITTED);
        transactions.block(new NodeId(0xff), "bank", 500, Resolution.COMMITTED);
        assertEquals(
                List.of(
                        new NodeStatus.BlockedTransactions("b", "bank", 2, 4.5),
                        new NodeStatus.BlockedTransactions("b", "shop", 1, 2),
                        new NodeStatus.BlockedTransactions("00000000000000ff", "bank", 1, 0.5)),
                view.status().blockedTransactions());
    }

    @Test
    void reportsATransactionThatBecameBlockedDuringTheRequest() {
        TransactionReport report = new TransactionReport(transactions);
        TransactionId late = transactions.block(FakeNodeView.id(1), "bank", 0, Resolution.UNDECIDED);
        assertEquals(
                1, report.describeOutcomes(Map.of(late, Resolution.UNDECIDED)).undecided());
    }

    private int codeOf(HttpRequest request) {
        return new TransactionsPage(view)
                .handle(request)
                .toCompletableFuture()
                .join()
                .status()
                .intValue();
    }
}
