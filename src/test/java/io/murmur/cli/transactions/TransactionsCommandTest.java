package io.murmur.cli.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.command.ErrorMessages;
import io.murmur.consensus.commit.Resolution;
import io.murmur.machine.NodeId;
import io.murmur.server.http.FakeNodeView;
import io.murmur.server.http.FakeTransactions;
import io.murmur.server.http.ServerFixture;
import io.murmur.server.http.status.StatusJson;
import io.murmur.server.http.status.TransactionsDocument;
import io.murmur.tool.Address;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Runs `murmur transactions` against the HTTP server of a [FakeNodeView].
final class TransactionsCommandTest {

    private static final NodeId B = FakeNodeView.id(1);
    private static final NodeId FORMER = new NodeId(0xff);

    private final ServerFixture servers = new ServerFixture();
    private final FakeNodeView view = new FakeNodeView(0);
    private final FakeTransactions transactions = view.transactions();
    private int port;
    private String output = "";

    @BeforeEach
    void open() throws IOException {
        port = servers.open(view);
    }

    @AfterEach
    void close() {
        servers.close();
    }

    private int run(String... arguments) {
        StringWriter out = new StringWriter();
        List<String> all = new ArrayList<>(List.of("--address", "127.0.0.1:" + port));
        all.addAll(List.of(arguments));
        int exitCode = new CommandLine(new TransactionsCommand(Map.of()))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(all.toArray(String[]::new));
        output = out.toString();
        return exitCode;
    }

    @Test
    void listsTheOldestFirst() throws IOException {
        transactions.block(B, "bank", 3_000, Resolution.COMMITTED);
        transactions.block(FORMER, "shop", 75_000, Resolution.COMMITTED);
        assertEquals(0, run());
        assertEquals("""
            transaction           coordinator       namespace  blocked for  groups
            00000000000000ff-1-2  00000000000000ff  shop       1 min 15 s   17,20
            a10b0c0d0e0f0001-1-1  b                 bank       3 s          17,20
            Their keys stay locked until the coordinator returns. To end them now: murmur transactions --resolve NODE
            """, output);

        assertEquals(0, run("--json"));
        assertEquals(
                new TransactionsDocument.Transaction(B + "-1-1", "b", B.toString(), "bank", List.of(17, 20), 3, null),
                StatusJson.readTransactions(output.getBytes(StandardCharsets.UTF_8))
                        .transactions()
                        .getLast());
    }

    @Test
    void resolvesOnlyTransactionsOfNamedNode() {
        transactions.block(B, "bank", 3_000, Resolution.COMMITTED);
        transactions.block(B, "bank", 2_000, Resolution.ABORTED);
        transactions.block(FakeNodeView.id(2), "bank", 1_000, Resolution.COMMITTED);
        assertEquals(0, run("--resolve", "b"), output);
        assertTrue(output.startsWith("""
            transaction           outcome
            a10b0c0d0e0f0001-1-1  committed
            a10b0c0d0e0f0001-1-2  aborted
            1 committed, 1 aborted, 0 undecided.
            """), output);
        assertEquals(1, transactions.blocked().size());
    }

    @Test
    void showsNoOutcomeForAlreadyEndedTransaction() {
        transactions.block(B, "bank", 3_000, Resolution.ENDED);

        assertEquals(0, run("--resolve", "b"), output);
        assertEquals("""
            transaction           outcome
            a10b0c0d0e0f0001-1-1  ended
            0 committed, 0 aborted, 1 ended before, 0 undecided.
            A transaction that had ended before has either committed or aborted. Its groups no longer know which.
            """, output);
    }

    @Test
    void failsIfATransactionStaysUndecided() {
        transactions.block(B, "bank", 3_000, Resolution.COMMITTED);
        transactions.block(B, "bank", 2_000, Resolution.UNDECIDED);
        assertEquals(1, run("--resolve", "b"));
        assertTrue(output.contains("1 committed, 0 aborted, 1 undecided.\nA Raft group has not answered."), output);
        assertEquals(1, run("--resolve", "b", "--json"));
        assertTrue(output.contains("\"outcome\" : \"undecided\""), output);
    }

    @Test
    void findsAReplacedNodeAndItsSuccessorByTheirName() {
        transactions.name(FORMER, "b");
        transactions.block(FORMER, "bank", 3_000, Resolution.COMMITTED);
        transactions.block(B, "bank", 2_000, Resolution.COMMITTED);
        assertEquals(0, run("--resolve", "b"), output);
        assertTrue(output.endsWith("2 committed, 0 aborted, 0 undecided.\n"), output);
    }

    @Test
    void findsANodeWithoutANameByItsId() {
        transactions.block(FORMER, "bank", 3_000, Resolution.COMMITTED);
        assertEquals(0, run("--resolve", FORMER.toString()), output);
        assertEquals(List.of(), transactions.blocked());
    }

    @Test
    void reportsThatNoTransactionIsBlocked() {
        assertEquals(0, run());
        assertEquals("No transaction is blocked.\n", output);
        assertEquals(0, run("--resolve", "b"));
        assertEquals("No transaction of b is blocked.\n", output);
    }

    @Test
    void printsAdviceOnceIfAddressIsARedisPort() throws Exception {
        try (ServerSocket redis = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread server = Thread.startVirtualThread(() -> answerLikeRedis(redis));
            port = redis.getLocalPort();
            assertEquals(1, run());
            server.join();
        }
        assertEquals(
                "murmur: 127.0.0.1:" + port + " does not answer: it does not speak HTTP; " + Address.NOT_FOUND_ADVICE,
                output.strip());
    }

    private static void answerLikeRedis(ServerSocket redis) {
        try (Socket client = redis.accept()) {
            client.getInputStream().read();
            client.getOutputStream().write("-ERR unknown command\r\n".getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void refusesAnUnknownOrEmptyName() {
        assertEquals(1, run("--resolve", "b &c"));
        assertTrue(output.contains("no node with the name or id \"b &c\" is known"), output);
        assertEquals(2, run("--resolve", ""));
    }
}
