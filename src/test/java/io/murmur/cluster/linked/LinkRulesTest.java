package io.murmur.cluster.linked;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Tests which clusters may be linked.
final class LinkRulesTest {

    private static final Greeting EAST = cluster(1, 0, 1);
    private static final Greeting WEST = cluster(2, 0, 1);
    private static final Greeting NORTH = cluster(3, 0, 1);

    private static Greeting cluster(int id, long recovery, long epoch) {
        NodeId node = new NodeId(id);
        return new Greeting(
                new ClusterId(0, id),
                recovery,
                1,
                TestCluster.map(epoch, List.of(node)),
                List.of(new Greeting.Node("n1", node, new ClusterState.Member(5, 6, true))),
                List.of(),
                Links.NONE,
                List.of("1 partition"));
    }

    private static LinkRules rulesOf(Greeting own, Greeting... known) {
        return new LinkRules(own, List.of(known), Safeguards.ALL);
    }

    private static String nameOf(Greeting cluster) {
        return "region" + cluster.cluster().low();
    }

    /// Links two clusters, of which only east has keys.
    private static Greeting linked(Greeting own, Greeting peer) {
        return own.withLinks(link(
                rulesOf(own),
                nameOf(peer),
                "url",
                peer,
                own.cluster().equals(EAST.cluster()),
                peer.cluster().equals(EAST.cluster())));
    }

    private static Links link(
            LinkRules rules, String name, String address, Greeting peer, boolean hasOwnKeys, boolean hasPeerKeys) {
        Probe probe = new Probe(peer, hasPeerKeys ? Content.KEYS : Content.EMPTY);
        return rules.link(name, address, hasOwnKeys ? Content.KEYS : Content.EMPTY, _ -> probe);
    }

    private static Links.Link linkOf(Greeting own) {
        return own.links().current().getFirst();
    }

    private static void assertRefused(String cause, Executable command) {
        assertCause(cause, assertThrows(PlanRefused.class, command).getMessage());
    }

    private static void assertCause(String cause, @Nullable String message) {
        assertTrue(message != null && message.contains(cause), message);
    }

    @Test
    void onlyTheEmptySideCopies() {
        assertFalse(linked(EAST, WEST).links().isCopying());
        assertTrue(linked(WEST, EAST).links().isCopying());
        assertFalse(linked(WEST, NORTH).links().isCopying());
    }

    @Test
    void dataCrossesOnlyWhenBothSidesHaveLinked() {
        Greeting east = linked(EAST, WEST);
        assertCause("has not linked this cluster yet", rulesOf(east).problemOf(linkOf(east), WEST));
        assertCause("another cluster answers", rulesOf(east).problemOf(linkOf(east), NORTH));
        assertNull(rulesOf(east).problemOf(linkOf(east), linked(WEST, EAST)));
    }

    @Test
    void refusesToMergeTwoHistories() {
        assertRefused("nothing is merged", () -> link(rulesOf(EAST), "west", "url", WEST, true, true));
        assertRefused("nothing is merged", () -> linked(EAST, linked(WEST, NORTH)));
    }

    @Test
    void clustersWithDataMayLinkIfTheyShareAThirdRegion() {
        Greeting east = linked(linked(EAST, WEST), NORTH);
        Links links = link(rulesOf(linked(WEST, EAST), east), "north", "url", linked(NORTH, EAST), true, true);
        assertTrue(links.includes(NORTH.cluster()));
    }

    @Test
    void eachClusterHasOneNameAndMayChangeItsAddress() {
        LinkRules east = rulesOf(linked(EAST, WEST));
        assertEquals(
                "new",
                link(east, nameOf(WEST), "new", WEST, true, true)
                        .current()
                        .getFirst()
                        .address());
        assertRefused("already linked as region2", () -> link(east, "other", "url", WEST, true, false));
        assertRefused(
                "first run murmur plan unlink region2", () -> link(east, nameOf(WEST), "url", NORTH, true, false));
    }

    @Test
    void unlinkedClusterNeverReturns() {
        Greeting west = linked(WEST, EAST);
        Greeting east = EAST.withLinks(rulesOf(linked(EAST, WEST), west).unlink(nameOf(WEST)));
        assertEquals(List.of(new NodeId(2)), east.links().lost());
        assertRefused("never returns", () -> linked(east, west));
        assertRefused(
                "never returns", () -> link(rulesOf(linked(NORTH, east), east), "west", "url", west, false, true));
        assertCause("never returns", rulesOf(west).problemOf(linkOf(west), east));
        assertTrue(link(unguarded(east), "west", "url", west, true, false).includes(WEST.cluster()));
    }

    private static LinkRules unguarded(Greeting own) {
        return new LinkRules(own, List.of(), Safeguards.without(Safeguard.UNLINKED_NEVER_RETURNS));
    }

    @Test
    void recoveryEndsTheLinkOnBothSides() {
        Greeting east = linked(EAST, WEST);
        Greeting recovered = cluster(2, 1, 1).withLinks(linked(WEST, EAST).links());
        assertCause("region2 has run murmur recover", rulesOf(east).problemOf(linkOf(east), recovered));
        assertCause("this cluster has run murmur recover", rulesOf(recovered).problemOf(linkOf(recovered), east));
        assertNull(unguarded(east).problemOf(linkOf(east), recovered));
    }

    @Test
    void damagedGreetingIsReportedAsMalformed() {
        byte[] intact = linked(EAST, WEST).encode();
        assertArrayEquals(intact, Greeting.decode(intact).encode());
        // Without the last flag and the origin of the links, it is a greeting of 0.7.
        int lengthIn07 = intact.length - 1 - (2 * ClusterId.BYTES + 1);
        for (int length = 0; length < intact.length; length++) {
            byte[] cut = Arrays.copyOf(intact, length);
            if (length == lengthIn07) {
                assertEquals(
                        Greeting.decode(intact).links(), Greeting.decode(cut).links());
            } else {
                assertThrows(MalformedBytes.class, () -> Greeting.decode(cut));
            }
        }
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            byte[] damaged = intact.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                var _ = Greeting.decode(damaged).stateOf(Map.of());
            } catch (MalformedBytes _) {
                // Any other exception fails the test.
            }
        }
    }
}
