package io.murmur.node;

import static io.murmur.testing.Await.await;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests features on one cluster of three nodes with all protocols. Each test uses its own keys, and stops no node.
/// The full tier repeats these checks on separate clusters, between plans and faults.
///
/// An idle cluster uses CPU time, so the tests that share it are in one class. The lock makes them run one at a time.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("SharedClusterPathTest")
final class SharedClusterPathTest {

    private OperatedNodes nodes;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(folder)
                .form(
                        3,
                        CrossGroupChecks.NAMESPACES + RefusalChecks.NAMESPACES
                                + "murmur.namespaces.spread.commit = two-phase");
        nodes.awaitFeature("local-reads");
        nodes.writeAll(1, "ready");
        for (String prefix : List.of("spread:", "two:", "three:")) {
            await(
                    prefix + " commits",
                    () -> nodes.ask(2, "MSET", prefix + "{a}", "1", prefix + "{b}", "1")
                            .equals("OK"));
        }
    }

    @AfterAll
    void stop() throws IOException {
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"two:crossing-", "three:crossing-"})
    void transactionsAcrossGroupsBehaveLikeOneRedis(String prefix) throws Exception {
        CrossGroupChecks.compareReplies(nodes, prefix);
        CrossGroupChecks.wakesBlockedClient(nodes, prefix);
    }

    @ParameterizedTest
    @ValueSource(strings = {"three:order-", "paxos:order-"})
    void pipelinedReadsKeepTheirOrder(String prefix) throws Exception {
        ReadOrderChecks.readsKeepOrder(nodes, prefix);
    }

    @Test
    void runsOfReadsBehaveLikeSingleReadsAtEveryNode() throws Exception {
        ReadRunChecks checks = new ReadRunChecks(nodes, "together:run-");
        checks.seeTheLastWriteAndAreTracked();
        checks.hideExpiredKeys();
        checks.respectTheRightsOfTheirUser();
    }

    @Test
    void localSessionSeesItsWritesAtEveryNode() throws Exception {
        LocalReadChecks.sessionSeesItsWrites(nodes);
    }

    @Test
    void invalidatesClientCachesAtEveryNode() throws Exception {
        TrackingChecks checks = new TrackingChecks(nodes);
        checks.invalidatesOnWritesAndExpiry();
        checks.keepsTheCacheOfLettuceCurrent();
    }

    @Test
    void everyNodeCallsTheLatestFunctions() throws Exception {
        FunctionChecks checks = new FunctionChecks(nodes);
        checks.callsTheLatestVersionEverywhere();
        checks.keepsConcurrentChanges();
    }

    @Test
    void monitorShowsCommandsOfOtherNodes() throws Exception {
        MonitorChecks checks = new MonitorChecks(nodes);
        try (RawClient monitor = MonitorChecks.monitor(nodes.plainPort(1))) {
            checks.showsEchoOfSecondNode(monitor, "remote");
        }
        checks.showsScriptsWhereverTheyRun();
    }

    @ParameterizedTest
    @ValueSource(strings = {"active:flush-", "passive:flush-"})
    void flushDeletesExpiredKeys(String prefix) throws Exception {
        FlushChecks.deletesExpiredKeys(nodes, prefix);
    }

    @Test
    void everyNodeShowsRefusedCommands() throws Exception {
        RefusalChecks.everyNodeShowsRefusals(nodes);
    }

    @Test
    void everyNodeShowsATunedRate() throws Exception {
        OperatorChecks.everyNodeShowsATunedRate(nodes);
    }

    @Test
    void dashboardListsTheKeysOfAllProtocols() throws Exception {
        OperatorChecks.listsTheKeysOfAllProtocols(nodes);
    }
}
