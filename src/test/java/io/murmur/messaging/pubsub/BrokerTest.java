package io.murmur.messaging.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/// Tests the delivery guarantees of brokers across nodes, while frames are lost and nodes fail and return.
class BrokerTest {

    private static final Topic NEWS = channel("news");

    private final SimulatedBrokers nodes =
            new SimulatedBrokers(1, new BrokerSettings(EventClasses.NONE, 1, 4 << 20, 64 << 10));

    private static Topic channel(String name) {
        return new Topic(Topic.Kind.CHANNEL, Value.of(name));
    }

    private long publish(int node, String payload) {
        return nodes.await(nodes.at(node).publish(NEWS, Value.of(payload).bytes()));
    }

    /// Publishers take turns, and each sends a pipeline of messages. All subscribers must therefore see the same
    /// order, starting when their subscription is confirmed.
    @Test
    void deliversEachMessageOnceAndInOrderAfterConfirmation() {
        for (long seed : Seeds.of(4, 20).stream().toArray()) {
            var cluster = new SimulatedBrokers(seed, BrokerSettings.DEFAULT);
            Random random = new Random(seed);
            List<String> sent = new ArrayList<>();
            Map<SimulatedBrokers.Client, Integer> since = new LinkedHashMap<>();
            for (int round = 0; round < 6; round++) {
                since.put(cluster.subscribe(random.nextInt(3), NEWS), sent.size());
                Broker publisher = cluster.at(random.nextInt(3));
                List<CompletionStage<Long>> counts = new ArrayList<>();
                for (int i = 0; i < 20; i++) {
                    sent.add(sent.size() + "x".repeat(random.nextInt(30) == 0 ? 100_000 : 10));
                    counts.add(publisher.publish(NEWS, Value.of(sent.getLast()).bytes()));
                }
                assertEquals(
                        List.of(round + 1L),
                        counts.stream().map(cluster::await).distinct().toList(),
                        "seed " + seed);
            }
            cluster.settle();
            for (var each : since.entrySet()) {
                assertIterableEquals(
                        sent.subList(each.getValue(), sent.size()),
                        each.getKey().payloads(),
                        "seed " + seed);
            }
        }
    }

    @Test
    void servesBothSidesOfNetworkPartitionAndReconnectsThem() {
        var inside = nodes.subscribe(1, NEWS);
        var gone = nodes.subscribe(2, NEWS);
        nodes.silence(2);
        var unnoticed = nodes.at(0).publish(NEWS, Value.of("many").bytes());
        nodes.notice();
        assertEquals(1, nodes.await(unnoticed));
        gone.subscriber.close();
        var outside = nodes.subscribe(2, NEWS);
        nodes.subscribe(2, NEWS);
        assertEquals(2, publish(2, "few"));
        assertEquals(1, nodes.at(0).subscribers(NEWS, true));
        nodes.silence(-1);
        nodes.notice();
        nodes.settle();
        assertEquals(3, publish(0, "all"));
        nodes.settle();
        assertEquals(List.of("many", "all"), inside.payloads());
        assertEquals(List.of("few", "all"), outside.payloads());
        assertEquals(1, nodes.at(0).statistics().dropped().sum());
    }

    @Test
    void firstMessageOfRestartedNodeReachesSubscribers() {
        nodes.subscribe(0, NEWS);
        var other = nodes.subscribe(1, NEWS);
        nodes.settle();
        nodes.start(0);
        nodes.notice();
        assertEquals(1, publish(0, "back"));
        nodes.settle();
        assertEquals(List.of("back"), other.payloads());
        assertEquals(1, nodes.at(2).subscribers(NEWS, true));
    }

    @Test
    void continuesWithoutReachableNodeThatNeverReplies() {
        nodes.silence(2);
        nodes.subscribe(0, NEWS);
        assertEquals(1, publish(1, "a"));
        nodes.silence(-1);
        nodes.settle();
        assertEquals(1, publish(2, "b"));
    }

    @Test
    void latestEventSettingReachesAllNodesAndSurvivesRestart() {
        nodes.await(nodes.at(0).setEvents(EventClasses.parse("KA"), 1_000));
        assertTrue(nodes.at(2).wantsEvents('$'));
        nodes.silence(2);
        nodes.notice();
        nodes.await(nodes.at(1).setEvents(EventClasses.parse("Egx"), 5));
        nodes.silence(-1);
        nodes.notice();
        nodes.settle();
        nodes.start(2);
        assertEquals("gxE", nodes.at(2).events().text());
    }

    @Test
    void disconnectsOnlyTheSubscriberThatDoesNotRead() {
        var slow = nodes.subscribe(0, NEWS);
        var quick = nodes.subscribe(0, NEWS);
        slow.reads = false;
        for (int i = 0; i < 60; i++) {
            nodes.at(0).deliverLocally(NEWS.name().bytes(), new byte[100_000], false);
        }
        nodes.settle();
        assertTrue(slow.isCut);
        assertEquals(60, quick.payloads().size());
        assertEquals(0, nodes.at(0).statistics().unreadBytes().sum());
        assertEquals(1, nodes.at(1).subscribers(NEWS, true));
    }

    @Test
    void refusesPublishersAndThenDisconnectsSubscribersWhenMessagesComeTooFast() {
        var client = nodes.subscribe(0, NEWS);
        client.reads = false;
        for (int i = 0; i < 50; i++) {
            nodes.at(0).deliverLocally(NEWS.name().bytes(), new byte[1 << 20], false);
        }
        assertThrows(RejectedExecutionException.class, () -> publish(0, "more"));
        assertEquals(2, nodes.at(0).statistics().dropped().sum());
        nodes.settle();
        assertEquals(0, publish(0, "later"));
    }

    @Test
    void rejectsSubscriptionsOverMemoryLimit() {
        var first = nodes.subscribe(0, channel("a".repeat(40_000)));
        Topic second = channel("b".repeat(40_000));
        assertThrows(RejectedExecutionException.class, () -> nodes.subscribe(0, second));
        first.subscriber.close();
        CommandError tooLarge =
                assertThrows(CommandError.class, () -> nodes.subscribe(0, channel("c".repeat(100_000))));
        assertEquals("TOOLARGE", ((Reply.Failure) tooLarge.reply()).code());
        nodes.subscribe(0, second);
        assertEquals(List.of(second), nodes.at(1).topics(Topic.Kind.CHANNEL, true));
    }
}
