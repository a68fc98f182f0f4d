package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static io.murmur.consensus.paxos.PlayedGroup.B;
import static io.murmur.consensus.paxos.PlayedGroup.C;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.paxos.PaxosMeter.Event;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.trace.Span;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests how long the clients at three sites wait for a Paxos group. The time is simulated, and only messages take
/// time. The round trips are 20 ms between A and B, 60 ms between A and C, and 80 ms between B and C.
final class PaxosDelaysTest {

    private static final List<NodeId> SITES = List.of(A, B, C);
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// For each site, the round trip to the nearest other site.
    private static final List<Long> NEAREST = List.of(20L, 20L, 60L);

    /// For each site, the round trip to A plus one round of A.
    private static final List<Long> THROUGH_PROPOSER = List.of(20L, 40L, 80L);

    private final PlayedGroup group = new PlayedGroup(Safeguards.ALL);

    @BeforeEach
    void connectSites() {
        SITES.forEach(site -> new PlayedCaller(group, site));
        group.hasFarLinks = true;
        group.delayMillis = (from, to) -> distanceOf(from) + distanceOf(to);
    }

    private static int distanceOf(NodeId site) {
        return site.equals(A) ? 0 : site.equals(B) ? 10 : 30;
    }

    private PlayedCaller callerAt(NodeId site) {
        return Objects.requireNonNull(group.callers.get(site));
    }

    /// Runs a command, and returns how long its client has waited. Also checks that its trace accounts for that time.
    private long millisOf(NodeId site, String... command) {
        PlayedCaller caller = callerAt(site);
        long startNanos = group.now().nanos();
        long id = caller.submit(TIMEOUT_MILLIS, command);
        assertFalse(caller.await(id) instanceof Reply.Failure);
        long nanos = caller.answeredNanos(id) - startNanos;
        Served served = caller.traceOf(id);
        long roundNanos = served.rounds().stream().mapToLong(Span::nanos).sum();
        assertEquals(nanos, served.linkNanos() + served.queuedNanos() + served.ranNanos() + roundNanos);
        assertEquals(
                group.replicas.voters().stream()
                        .filter(group::isReachable)
                        .findFirst()
                        .orElseThrow(),
                served.leader());
        caller.pass(500);
        return nanos / NANOS_PER_MILLI;
    }

    private List<Long> millisAtEachSite(String... command) {
        return SITES.stream().map(site -> millisOf(site, command)).toList();
    }

    @Test
    void readAndRepeatedWriteTakeRoundTripToNearestSite() {
        assertEquals(NEAREST, millisAtEachSite("GET", "k"));
        assertEquals(2 * 20, millisOf(A, "INCR", "k"));

        assertEquals(NEAREST, millisAtEachSite("INCR", "k"));
        assertEquals(NEAREST, millisAtEachSite("GET", "k"));
        assertEquals(NEAREST, millisAtEachSite("SET", "k", "v", "NX"));
        assertEquals(1, Collections.frequency(group.events, Event.PREPARE));
    }

    @Test
    void firstWriteAddsOneRoundOfProposer() {
        assertEquals(60 + 20, millisOf(C, "INCR", "k"));
    }

    @Test
    void readWithOutdatedSampleTakesOneRoundTripToo() {
        millisOf(A, "INCR", "k");
        callerAt(A).submit(TIMEOUT_MILLIS, "INCR", "k");

        assertEquals(60, millisOf(C, "GET", "k"));
        assertFalse(group.events.contains(Event.SAMPLE));
    }

    @Test
    void simultaneousWritesOfOneKeyWaitAtMostForOneBatch() {
        millisOf(A, "INCR", "k");
        long startNanos = group.now().nanos();
        List<Long> ids = SITES.stream()
                .map(site -> callerAt(site).submit(TIMEOUT_MILLIS, "INCR", "k"))
                .toList();
        List<Long> millis = new ArrayList<>();
        for (int site = 0; site < SITES.size(); site++) {
            PlayedCaller caller = callerAt(SITES.get(site));
            assertEquals(Reply.number(2 + site), caller.await(ids.get(site)));
            millis.add((caller.answeredNanos(ids.get(site)) - startNanos) / NANOS_PER_MILLI);
        }

        // The commands of B and C each arrive in the middle of the previous round.
        assertEquals(List.of(20L, 20L + 10, 60L + 10), millis);
        assertEquals(1, Collections.frequency(group.events, Event.PREPARE));
    }

    @Test
    void nearLinksCarryNoOffersAndConfirmedReadsNoRound() {
        group.hasFarLinks = false;
        millisOf(A, "INCR", "k");

        assertEquals(THROUGH_PROPOSER, millisAtEachSite("INCR", "k"));
        assertEquals(NEAREST, millisAtEachSite("GET", "k"));
        assertEquals(1, Collections.frequency(group.events, Event.READ));
        assertTrue(group.sent.stream().noneMatch(one -> one.message() instanceof PaxosMessage.Offer));
    }

    @Test
    void shortcutsWaitUntilAllNodesKnowThem() {
        group.hasShortcuts = false;
        millisOf(A, "INCR", "k");

        assertEquals(THROUGH_PROPOSER, millisAtEachSite("INCR", "k"));
        assertEquals(THROUGH_PROPOSER, millisAtEachSite("GET", "k"));
        assertTrue(group.sent.stream()
                .map(PlayedGroup.Sent::message)
                .noneMatch(message -> message instanceof PaxosMessage.Offer || message instanceof PaxosMessage.Sample));
    }

    @Test
    void newFirstVoterPreparesEachKeyOnce() {
        group.prefer(C, B, A);
        millisOf(A, "INCR", "k");
        group.prefer(A, B, C);
        group.events.clear();

        assertEquals(NEAREST, millisAtEachSite("GET", "k"));
        assertEquals(20 + 20, millisOf(B, "INCR", "k"));
        assertEquals(NEAREST, millisAtEachSite("INCR", "k"));
        assertEquals(1, Collections.frequency(group.events, Event.PREPARE));
        assertFalse(group.events.contains(Event.CONFLICT));
    }

    @Test
    void newOrderBehindProposerDisturbsNoRound() {
        millisOf(A, "INCR", "k");
        group.events.clear();
        long id = callerAt(A).submit(TIMEOUT_MILLIS, "INCR", "k");
        group.prefer(A, C, B);

        assertEquals(Reply.number(2), callerAt(A).await(id));
        assertEquals(NEAREST, millisAtEachSite("INCR", "k"));
        assertFalse(group.events.contains(Event.PREPARE));
    }

    @Test
    void secondVoterTakesOverUntilFirstReturns() {
        millisOf(A, "INCR", "k");
        group.node(A).stop();
        millisOf(C, "INCR", "k");
        assertEquals(
                List.of(80L, 80L),
                Stream.of(B, C).map(site -> millisOf(site, "INCR", "k")).toList());

        group.restart(A);
        millisOf(C, "INCR", "k");
        assertEquals(NEAREST, millisAtEachSite("INCR", "k"));
    }

    /// The restarted replica refuses the proposer's ballots, but its refusals arrive after each round has ended.
    @Test
    void farReplicaGetsItsShortcutBackAfterRestart() {
        millisOf(A, "INCR", "k");
        group.restart(C);
        millisOf(A, "INCR", "k");
        millisOf(A, "INCR", "k");

        assertEquals(NEAREST, millisAtEachSite("INCR", "k"));
    }

    @Test
    void longLinksCauseNeitherResendsNorTakeovers() {
        group.delayMillis = (_, _) -> 150;

        assertEquals(600, millisOf(B, "INCR", "k"));
        assertEquals(List.of(300L, 300L, 300L), millisAtEachSite("INCR", "k"));
        assertEquals(List.of(300L, 300L, 300L), millisAtEachSite("GET", "k"));
        assertFalse(group.events.contains(Event.TAKEOVER));
        List<PlayedGroup.Sent> requests = group.sent.stream()
                .filter(one -> one.message() instanceof PaxosMessage.Ask)
                .toList();
        assertEquals(requests.stream().distinct().toList(), requests);
    }

    @Test
    void rivalProposersAllFinishOverLongLinks() {
        group.delayMillis = (_, _) -> 150;
        callerAt(B).updateVoters(List.of(B, A, C));
        callerAt(C).updateVoters(List.of(C, A, B));
        List<Long> ids = SITES.stream()
                .map(site -> callerAt(site).submit(TIMEOUT_MILLIS, "INCR", "k"))
                .toList();

        assertEquals(
                Set.of(Reply.number(1), Reply.number(2), Reply.number(3)),
                SITES.stream()
                        .map(site -> callerAt(site).await(ids.get(SITES.indexOf(site))))
                        .collect(Collectors.toSet()));
    }
}
