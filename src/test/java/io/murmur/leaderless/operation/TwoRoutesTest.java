package io.murmur.leaderless.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.leaderless.replica.ThreeNodes;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the two routes of a plain write on real coordinators and lanes. [ThreeNodes] explains the notation.
class TwoRoutesTest {
    private final ThreeNodes nodes = new ThreeNodes("k", false, Safeguards.ALL);

    /// All replicas know the first column, and `a` misses the second. Then `a` executes a command, which must have the
    /// reply and the effect that it has in Redis.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                               | b SET k 1                    | SET k 2         | OK           | 2
        ''                               | b SET k 1                    | DEL k           | 1            | none
        a SET k 1                        | b DEL k                      | DEL k           | 0            | none
        ''                               | b SADD k x y z               | DEL k           | 1            | none
        a SET k 1                        | b PEXPIREAT k @500           | SET k 2         | OK           | 2
        a SET k 1                        | b PEXPIREAT k @500           | SET k 2 KEEPTTL | OK           | 2 @500
        a SET k 1 PXAT @500              | b PERSIST k                  | SET k 2 KEEPTTL | OK           | 2
        ''                               | b SET k 1                    | PEXPIREAT k @500 | 1           | 1 @500
        ''                               | ''                           | PEXPIREAT k @500 | NO_SUCH_KEY | none
        a SET k 1                        | b DEL k                      | PEXPIREAT k @500 | NO_SUCH_KEY | none
        a SET k 1                        | b SET k 2                    | PEXPIREAT k @500 | 1           | 2 @500
        a SET k 1                        | b PEXPIREAT k @900           | PEXPIREAT k @500 | 1           | 1 @500
        a SET k 1;a PEXPIREAT k @700     | b PEXPIREAT k @50;wait 100   | PEXPIREAT k @900 | NO_SUCH_KEY | none
        a SET k 1;a PEXPIREAT k @700     | b PEXPIREAT k @200;wait 100  | PEXPIREAT k @900 | 1           | 1 @900
        a SET k 1;a PEXPIREAT k @700     | b PEXPIREAT k @50;b PEXPIREAT k @400;wait 100 | PEXPIREAT k @900 | 1 | 1 @900
        a SADD k x y;a PEXPIREAT k @700  | b PEXPIREAT k @50;wait 100;b SADD k z | PEXPIREAT k @900 | 1  | {z} @900
        ''                               | b INCRBY k 20                | INCRBY k 5      | 25           | 25
        a INCRBY k 3                     | b DEL k                      | INCRBY k 5      | 5            | 5
        a INCRBY k 3                     | b PEXPIREAT k @500           | INCRBY k 5      | 8            | 8 @500
        a HINCRBY k f 3                  | b PEXPIREAT k @500           | HINCRBY k f 5   | 8            | {f=8} @500
        a HSET k f 1                     | b PEXPIREAT k @500           | HSET k f 2      | 0            | {f=2} @500
        a SADD k x                       | b PEXPIREAT k @500           | SADD k x        | 0            | {x} @500
        a SADD k x                       | b PEXPIREAT k @500           | SREM k x        | 1            | none
        a SADD k x                       | b PEXPIREAT k @500;b SADD k x | SADD k x       | 0            | {x} @500
        a INCRBY k 3                     | b SET k 10                   | INCRBY k 5      | 15           | 15
        a INCRBY k 3                     | b PEXPIREAT k @50;wait 100   | INCRBY k 5      | 5            | 5
        a SET k 3 PXAT @50               | b PERSIST k;wait 100         | INCRBY k 5      | 8            | 8
        ''                               | b SET k 0 PXAT @500          | INCRBY k 5      | 5            | 5 @500
        a SET k 5 PXAT @500              | b DEL k                      | INCRBY k 1      | 1            | 1
        ''                               | b SET k text                 | INCRBY k 5      | NOT_A_NUMBER | text
        a SET k text                     | b SET k 1                    | INCRBY k 5      | 6            | 6
        a SET k text                     | ''                           | INCRBY k 5      | NOT_A_NUMBER | text
        a INCRBY k 3                     | b DEL k;b SADD k x y         | INCRBY k 5      | WRONG_TYPE   | {x y}
        a HINCRBY k f 7                  | b HDEL k f;b HSET k g 1      | HINCRBY k f 2   | 2            | {f=2 g=1}
        a HSET k e 1                     | b HSET k g 1 f 10            | HINCRBY k f 2   | 12           | {e=1 f=12 g=1}
        a HSET k e 1                     | b HSET k g 1 f text          | HINCRBY k f 2   | NOT_A_NUMBER | {e=1 f=text g=1}
        a HINCRBY k f 7                  | b PEXPIREAT k @50;wait 100   | HINCRBY k f 5   | 5            | {f=5}
        a HSET k f 1                     | b HPEXPIREAT k @50 FIELDS 1 f | HINCRBY k f 5  | 6            | {f=6}
        a HSET k g 2;a PEXPIREAT k @50   | wait 100;b HINCRBY k f 8     | HINCRBY k f 16  | 24           | {f=24}
        ''                               | b SADD k w x                 | SADD k x        | 0            | {w x}
        a SADD k x                       | b SADD k y                   | SADD k x z      | 1            | {x y z}
        a SADD k w x                     | b SREM k x                   | SADD k x        | 1            | {w x}
        ''                               | b HSET k e 1 f old           | HSET k f new    | 0            | {e=1 f=new}
        ''                               | b SADD k w x                 | SREM k x        | 1            | {w}
        ''                               | b SADD k x                   | SREM k x        | 1            | none
        ''                               | b SADD k y                   | SREM k x        | 0            | {y}
        a SADD k w x                     | b SREM k x                   | SREM k x        | 0            | {w}
        a SADD k w x;a PEXPIREAT k @50   | b PERSIST k;wait 100         | SREM k x        | 1            | {w}
        a SADD k w x;a PEXPIREAT k @50   | b PEXPIREAT k @500;wait 100  | SADD k y        | 1            | {w x y} @500
        a SADD k x;a PEXPIREAT k @500    | b SADD k y                   | SREM k x        | 1            | {y} @500
        a SADD k w x                     | b PEXPIREAT k @500           | SADD k y        | 1            | {w x y} @500
        a SADD k w x                     | b PEXPIREAT k @50;wait 100   | SADD k x        | 1            | {x}
        a SADD k w x;a PEXPIREAT k @500  | b DEL k                      | SADD k new      | 1            | {new}
        a HSET k e 1 f 1;a PEXPIREAT k @500 | b DEL k;b HSET k g 1      | HSET k new 1    | 1            | {g=1 new=1}
        ''                               | b SET k text                 | SADD k x y      | WRONG_TYPE   | text
        ''                               | b SET k text                 | SREM k x        | WRONG_TYPE   | text
        a SET k text                     | b DEL k                      | SADD k x y      | 2            | {x y}
        a SET k text                     | ''                           | SADD k x        | WRONG_TYPE   | text
        ''                               | b PFADD k x                  | PFADD k x       | 0            | about 1
        a PFADD k x                      | b PFADD k y                  | PFADD k z       | 1            | about 3
        a PFADD k x y                    | b DEL k                      | PFADD k x       | 1            | about 1
        a PFADD k x y                    | b PEXPIREAT k @50;wait 100   | PFADD k x       | 1            | about 1
        ''                               | b SET k text                 | PFADD k x       | WRONG_TYPE   | text
        """)
    void anOutdatedReplicaGivesTheResultOfRedis(
            String shared, String missed, String command, String reply, String shown) {
        String history = shared + ";cut a;" + missed + ";join;a " + command;
        List<String> expected = List.of(reply, shown);
        assertEquals(expected, resultOf(history, false, Safeguards.ALL));
        assertEquals(expected, resultOf(history, true, Safeguards.ALL), "with rows");
        assertEquals(expected, List.of(nodes.withRuns().run(history), nodes.shown()), "with runs");
    }

    @Test
    void aDeleteNeedsASecondRoundForAValueThatItsReplicaHasMissed() {
        String history = "cut a;b SET k 1;join;a DEL k";
        assertEquals(List.of("1", "none"), resultOf(history, false, Safeguards.ALL));
        assertEquals(List.of("0", "1"), resultOf(history, false, Safeguards.without(Safeguard.SUPERSEDE_ROUND)));
    }

    /// The later command sees the value before the `SET` has its quorum, which then knows more than `a` has sent. A
    /// second event would also escape a `PERSIST` or `DEL` in a linked region that has only the first one.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        b PERSIST k                     | 1
        cut a;b PERSIST k;join          | 1
        cut a;b PEXPIREAT k @900;join   | 1 @900
        b DEL k                         | none
        cut a;b DEL k;join              | none
        cut a;b SET k 2;join            | 2
        """)
    void aSetDoesNotUndoACommandThatHasSeenItsValue(String later, String shown) {
        int ticket = nodes.submit("a SET k 1 PXAT @500");
        nodes.deliverUntil(ReplicaReply.Stored.class::isInstance);
        nodes.overtake("exchange;" + later);
        nodes.run("");
        assertEquals(List.of("OK", shown, shown), List.of(nodes.replyTo(ticket), nodes.shownAt("a"), nodes.shown()));
    }

    /// Only `b` has the `DEL`, which is all that hides the older value of `c`.
    @Test
    void aSetWithoutASecondEventReplicatesWhatHasReplacedIt() {
        nodes.run("cut a;b SET k old;join");
        int ticket = nodes.submit("a SET k new");
        nodes.deliverUntil(ReplicaReply.Stored.class::isInstance);
        nodes.overtake("cut c;exchange;cut b;b DEL k;join");
        nodes.run("");
        assertEquals(
                List.of("OK", "none", "none"), List.of(nodes.replyTo(ticket), nodes.shownAt("a"), nodes.shownAt("c")));
    }

    @Test
    void aSetReplacesAnOlderValueAlthoughALaterCommandHasSeenBoth() {
        nodes.run("cut a;b SET k old;join");
        nodes.submit("a SET k new");
        nodes.deliverUntil(ReplicaReply.Stored.class::isInstance);
        nodes.overtake("exchange;b PEXPIREAT k @900");
        nodes.run("");
        assertEquals("new", nodes.shown());
        assertEquals(1, nodes.objectAt("b").siblings().size());
    }

    /// The text that refuses the increment at `a` has already been replaced at a quorum.
    @Test
    void aRefusalInARunIsConfirmedByASecondRead() {
        assertEquals("7", replyToIncrement(Safeguards.ALL));
        assertEquals("NOT_A_NUMBER", replyToIncrement(Safeguards.without(Safeguard.CONFIRM_REJECTION)));
    }

    private static String replyToIncrement(Safeguards safeguards) {
        var cluster = new ThreeNodes("k", false, safeguards).withRuns();
        cluster.run("a SET k 1");
        return replyIfOvertaken(cluster, "a INCRBY k 5", "a SET k text;cut a;b SET k 2;join");
    }

    /// The set is never empty, but `a` learns that only from its second read.
    @Test
    void aRemovalKeepsTheDeadlineOfAnElementThatWasAddedAfterTheReadOfItsRun() {
        assertEquals("{y} @500", shownAfterRemoval(Safeguards.ALL));
        assertEquals("{y}", shownAfterRemoval(Safeguards.without(Safeguard.END_DEADLINE_AFTER_QUORUM)));
    }

    private static String shownAfterRemoval(Safeguards safeguards) {
        var cluster = new ThreeNodes("k", false, safeguards).withRuns();
        cluster.run("a SADD k x;a PEXPIREAT k @500");
        assertEquals("1", replyIfOvertaken(cluster, "a SREM k x", "cut a;b SADD k y;join"));
        return cluster.shown();
    }

    @Test
    void anAdditionDoesNotRestoreAHyperLogLogThatWasDeletedAfterItsRead() {
        assertEquals("about 1", shownAfterAddition(Safeguards.ALL));
        assertEquals("about 3", shownAfterAddition(Safeguards.without(Safeguard.COMBINE_HYPERLOGLOG_AFTER_QUORUM)));
    }

    private static String shownAfterAddition(Safeguards safeguards) {
        var cluster = new ThreeNodes("k", false, safeguards).withRuns();
        cluster.run("a PFADD k x y");
        assertEquals("1", replyIfOvertaken(cluster, "a PFADD k z", "cut a;b DEL k;join"));
        return cluster.shown();
    }

    @Test
    void anIncrementOfANewKeyStaysInRunsUnlessAQuorumKnowsTheKey() {
        assertEquals("5", replyIfOvertaken(new ThreeNodes("k", false, Safeguards.ALL).withRuns(), "a INCRBY k 5", ""));
        assertEquals("25", nodes.withRuns().run("cut a;b INCRBY k 20;join;a INCRBY k 5"));
    }

    /// Returns the reply to a command if a history happens between the run of its read and the run of its write.
    private static String replyIfOvertaken(ThreeNodes cluster, String command, String history) {
        int ticket = cluster.submit(command);
        cluster.deliverUntil(RunRequest.CreateEvents.class::isInstance);
        assertEquals("no reply", cluster.replyTo(ticket));
        cluster.overtake(history);
        cluster.run("");
        return cluster.replyTo(ticket);
    }

    @Test
    void anOutdatedReplicaDropsTheTimeOfAFieldThatHasExpiredWithItsKey() {
        var cluster = new ThreeNodes("k", false, Safeguards.ALL);
        cluster.run("cut a;b HSETEX k PXAT @300 FIELDS 1 f 1;b PEXPIREAT k @50;wait 100;join;a HINCRBY k f 2;wait 300");
        assertEquals("{f=2}", cluster.shown());
    }

    private static List<String> resultOf(String history, boolean isLarge, Safeguards safeguards) {
        var cluster = new ThreeNodes("k", isLarge, safeguards);
        return List.of(cluster.run(history), cluster.shown());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                              | SET k 1          | OK | 1
        a SET k 1                       | DEL k            | 1  | none
        a SET k 1;b PEXPIREAT k @300    | PEXPIREAT k @500 | 1  | 1 @500
        b SET k 1 PXAT @500             | INCRBY k 2       | 3  | 3 @500
        a INCRBY k 1;b PEXPIREAT k @50;wait 100 | INCRBY k 2 | 2 | 2
        b HSET k f 1;b PEXPIREAT k @500 | HINCRBY k f 2    | 3  | {f=3} @500
        b HSET k f 1                    | HSET k f 2 g 3   | 1  | {f=2 g=3}
        ''                              | SADD k x         | 1  | {x}
        b SADD k x                      | SADD k x         | 0  | {x}
        b SADD k x;b PEXPIREAT k @50;wait 100 | SADD k y   | 1  | {y}
        b SADD k x y;b PEXPIREAT k @500 | SREM k x z       | 1  | {y} @500
        b PFADD k x                     | PFADD k y        | 1  | about 2
        b PFADD k x y                   | PFADD k x        | 0  | about 2
        """)
    void takesOneRoundTripAfterItsReadIfTheReplicasAgree(String shared, String command, String reply, String shown) {
        nodes.run(shared);
        int reads = command.startsWith("SET") || command.startsWith("DEL") ? 0 : 1;
        assertEquals(reads + 1, nodes.roundTripsOf("a " + command));
        assertEquals(reply, nodes.run(""));
        for (String node : List.of("a", "b", "c")) {
            assertEquals(shown, nodes.shownAt(node));
        }
    }

    /// No anti-entropy runs, so the write itself must have brought these replicas up to date.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        b INCRBY k 20 | INCRBY k 5 | 2 | 25
        b SADD k y    | SADD k x   | 2 | {x y}
        b PFADD k y   | PFADD k x  | 2 | about 2
        b SET k 1     | SET k 2    | 2 | 2
        b SADD k x y  | SREM k x   | 2 | {y}
        b HSET k f 1  | HSET k f 2 | 2 | {f=2}
        b SET k text  | SADD k x   | 1 | text
        """)
    void takesAtMostTwoRoundTripsAtAnOutdatedReplica(String missed, String command, int roundTrips, String shown) {
        nodes.run("cut a;" + missed + ";join");
        assertEquals(roundTrips, nodes.roundTripsOf("a " + command));
        for (String node : List.of("a", "b", "c")) {
            assertEquals(shown, nodes.shownAt(node));
        }
    }

    /// A read returns only the head, which does not show whether a row holds the element.
    @Test
    void removalContinuesOnRowsThatOnlyOtherReplicasHold() {
        String history = "cut a;b SADD k v w;b SADD k x;join;a SREM k x";
        assertEquals(List.of("1", "{v w}"), resultOf(history, true, Safeguards.ALL));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''            | a INCRBY k 5 | a INCRBY k 7 | 5  | 12 | 12
        b INCRBY k 20 | a INCRBY k 5 | a INCRBY k 7 | 25 | 32 | 32
        ''            | a INCRBY k 5 | a SET k 70   | 75 | OK | 75
        b INCRBY k 20 | a INCRBY k 5 | a SET k 70   | 75 | OK | 75
        b HSETEX k PX 900 FIELDS 1 f 1 | a HINCRBY k f 16 | a HINCRBY k f 8 | 17 | 25 | {f=25}
        b SET k 1     | a DEL k      | a DEL k      | 1  | 0  | none
        b SADD k x y  | a SREM k x   | a SREM k x   | 1  | 0  | {y}
        ''            | a SREM k x   | a SADD k x   | 0  | 1  | {x}
        b SADD k y    | a SREM k x   | a SADD k x   | 0  | 1  | {x y}
        """)
    void overlappingWritesGetTheRepliesOfOneOrder(
            String missed, String one, String other, String oneReply, String otherReply, String shown) {
        nodes.run("cut a;" + missed + ";join");
        int first = nodes.submit(one);
        int second = nodes.submit(other);
        nodes.run("");
        assertEquals(
                List.of(oneReply, otherReply, shown),
                List.of(nodes.replyTo(first), nodes.replyTo(second), nodes.shown()));
    }

    @Test
    void overlappingWritesAtAnOutdatedReplicaKeepTheExpiryTime() {
        nodes.run("a SET k 1;cut a;b PEXPIREAT k @500;join");
        nodes.submit("a SET k 2 KEEPTTL");
        nodes.submit("a SET k 2 KEEPTTL");
        nodes.run("");
        assertEquals("2 @500", nodes.shown());
    }

    /// Normally the first replica orders both writes. Here, neither read finds the element, so both replies count it.
    @ParameterizedTest
    @CsvSource({"SADD k x, {x}", "PFADD k x, about 1"})
    void anElementThatTwoReplicasAddAtOnceExistsOnce(String command, String shown) {
        int first = nodes.submit("a " + command);
        int second = nodes.submit("b " + command);
        nodes.run("");
        assertEquals(List.of("1", "1", shown), List.of(nodes.replyTo(first), nodes.replyTo(second), nodes.shown()));
    }

    @Test
    void everyEighthAdditionCombinesAHyperLogLogAfterReadingTheQuorum() {
        for (int i = 1; i < HyperLogLogAdd.COMBINE_INTERVAL; i++) {
            nodes.run("a PFADD k old" + i);
        }
        assertEquals(2, nodes.roundTripsOf("a PFADD k x"));
        assertEquals(1, nodes.objectAt("b").siblings().size());
        assertEquals("about 8", nodes.shown());
        for (int i = 2; i < HyperLogLogAdd.COMBINE_INTERVAL; i++) {
            nodes.run("a PFADD k new" + i);
        }
        assertEquals("1", nodes.run("cut a;b DEL k;join;a PFADD k x"));
        assertEquals("about 1", nodes.shown());
    }

    /// The first event may have taken effect somewhere.
    @ParameterizedTest
    @CsvSource({"SET k 2", "DEL k"})
    void isUnknownIfTheLocalReplicaRefusesTheGeneralRoute(String command) {
        nodes.run("a INCRBY k 3;cut a;b PEXPIREAT k @50;wait 100;join");
        nodes.submit("a " + command);
        nodes.deliverUntil(ReplicaReply.Stored.class::isInstance);
        nodes.close("a", Refusal.DISK_FULL);
        assertEquals("UNKNOWN", nodes.run("wait 1000"));
    }

    @ParameterizedTest
    @CsvSource({"SREM k x, {y}", "DEL k, none"})
    void resendsWhatTheGeneralRouteHasWritten(String command, String shown) {
        nodes.run("cut a;b SADD k x y;join");
        nodes.submit("a " + command);
        nodes.deliverUntil(ReplicaRequest.ExecuteWrite.class::isInstance);
        assertEquals("no reply", nodes.run("cut a;join"));
        assertEquals("1", nodes.run("wait 500"));
        assertEquals(shown, nodes.shownAt("b"));
    }

    @Test
    void asksSilentReplicasToConfirmARefusalUntilTheDeadline() {
        assertEquals("no reply", nodes.run("cut a;b SET k 1;a PEXPIREAT k @9000"));
        assertEquals("1", nodes.run("join;wait 500"));
        assertEquals("TRY_AGAIN", nodes.run("a DEL k;cut a;a PEXPIREAT k @9000;wait 1000"), "surely not executed");
    }

    /// The missed write has reached only the W replicas of the namespace, so the general route must still read two.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''           | b SADD k x          | PEXPIREAT k @500 | 1  | {x} @500
        ''           | b SET k 1 PXAT @500 | SET k 2 KEEPTTL  | OK | 2 @500
        a SET k text | b SET k 1           | INCRBY k 5       | 6  | 6
        """)
    void aWriteToAllReplicasSeesWhatAQuorumHas(
            String shared, String missed, String command, String reply, String shown) {
        nodes.run(shared + ";cut a;" + missed + ";join");
        nodes.submit("a " + command, 3);
        assertEquals(List.of(reply, shown), List.of(nodes.run(""), nodes.shown()));
    }

    /// A namespace with W = 1 stays available when only one replica is left.
    @Test
    void aRefusalNeedsNoMoreReplicasThanTheWrite() {
        assertEquals("NO_SUCH_KEY", new ThreeNodes("passive:k", false, Safeguards.ALL).run("cut a;a PEXPIREAT k @500"));
    }
}
