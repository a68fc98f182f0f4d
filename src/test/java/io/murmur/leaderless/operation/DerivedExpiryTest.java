package io.murmur.leaderless.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.replica.ThreeNodes;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Addition;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when values expire that replicas have written without knowing of each other, and when expired values are
/// removed. [ThreeNodes] explains the notation.
class DerivedExpiryTest {
    private static ThreeNodes passive(boolean isLarge, Safeguards safeguards) {
        return new ThreeNodes("passive:k", isLarge, safeguards);
    }

    private static String shownAfter(String history, boolean isLarge, Safeguards safeguards) {
        ThreeNodes nodes = passive(isLarge, safeguards);
        nodes.run(history);
        return nodes.shown();
    }

    /// All replicas know the first column. They learn of the second only at the end. If a safeguard is named, the
    /// result is wrong without it, with or without rows.
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a count gets an unseen SET's time | '' | a SET k 0 PXAT @50;b INCRBY k 1 | 1 @50 |
        and expires with it | '' | a SET k 0 PXAT @50;b INCRBY k 1;wait 100 | none |
        also if it came first | '' | b INCRBY k 3;a SET k 10 PXAT @50;wait 100 | none |
        but not if it came after that time | '' | a SET k 9 PXAT @50;wait 100;b INCRBY k 1 | 1 |
        a deleted count's time ends | a SET k 5 PXAT @500 | a DEL k;b INCRBY k 1 | 1 | DERIVE_EXPIRY
        a deleted set's time ends | a SADD k x y;a PEXPIREAT k @500 | a DEL k;b SADD k v w | {v w} | DERIVE_EXPIRY
        a deleted hash's time ends | a HSET k e 1 f 1;a PEXPIREAT k @50 | a DEL k;a HSET k g 1;b HSET k h 1;wait 100 | {g=1 h=1} | DERIVE_EXPIRY
        an unseen element gets the time | a SADD k x y | a PEXPIREAT k @50;b SADD k z;wait 100 | none |
        a later element does not | a SADD k x y | a PEXPIREAT k @50;wait 100;b SADD k z | {z} |
        a renewal extends unseen elements | a SADD k x y;a PEXPIREAT k @50 | b SADD k z;a PEXPIREAT k @900;wait 100 | {x y z} @900 |
        PERSIST keeps an unseen count | a SET k 1 PXAT @50 | b INCRBY k 2;a PERSIST k;wait 100 | 3 |
        a late write erases no renewed hash | a HSET k milk 2 tea 1;a PEXPIREAT k @50 | a PEXPIREAT k @900;wait 100;b HSET k jam 1;b PEXPIREAT k @900 | {jam=1 milk=2 tea=1} @900 | KEEP_EXPIRED_VALUES
        nor a renewed count | a INCRBY k 5;a PEXPIREAT k @50 | b PEXPIREAT k @900;wait 100;a INCRBY k 1 | 6 @900 | KEEP_EXPIRED_VALUES
        nor a renewed HyperLogLog | a PFADD k x;a PEXPIREAT k @50 | a PEXPIREAT k @900;wait 100;b PFADD k y | about 2 @900 | KEEP_EXPIRED_VALUES
        nor does EXPIRE erase a newer sibling | '' | b SET k old;wait 5;a SET k new PXAT @50;heal;a PEXPIREAT k @900;wait 100;b PEXPIREAT k @500;b PEXPIREAT k @400 | new @900 | NAME_EXPIRED_VALUES
        a delete does erase it | a SADD k x y;a PEXPIREAT k @50 | a PEXPIREAT k @900;wait 100;b DEL k | none |
        expired members do not return | '' | a SADD k old older;a PEXPIREAT k @50;wait 100;b SADD k new newer;b PEXPIREAT k @900 | {new newer} @900 | EXPIRE_SPARES_EXPIRED
        an expired count does not return | '' | a INCRBY k 50;a PEXPIREAT k @50;wait 100;b INCRBY k 1;b PEXPIREAT k @900 | 1 @900 | EXPIRE_SPARES_EXPIRED
        nor after a delete | a SADD k x y;a PEXPIREAT k @50 | b SADD k z;wait 100;a DEL k | none | KEEP_PASSED_DEADLINE
        nor if a delete removes the later of two times | a SADD k x y | c PEXPIREAT k @50;c SADD k old;b PEXPIREAT k @200;cut c;exchange;a DEL k;cut a;exchange;wait 300;b SADD k new;b PEXPIREAT k @900 | {new} @900 | KEEP_PASSED_DEADLINE
        nor after two renewals | a SADD k x y;a PEXPIREAT k @50 | b SADD k z;wait 100;a SADD k new;a PEXPIREAT k @500;a PEXPIREAT k @900 | {new} @900 |
        the longer of two times wins | a SADD k x y | a PEXPIREAT k @900;b PEXPIREAT k @50;wait 100 | {x y} @900 |
        a renewal keeps what both keep | a SADD k x y | a PEXPIREAT k @500;b PEXPIREAT k @50;heal;wait 100;b PEXPIREAT k @900 | {x y} @900 |
        a hidden string ends with the set | a SET k old;b SADD k x y | a SREM k x y | none | END_KEY_WITH_LAST_ELEMENT
        and with the hash | a SET k old;b HSET k f 1 g 1 | a HDEL k f;a HDEL k g | none | END_KEY_WITH_LAST_ELEMENT
        removing the newest element uncovers nothing | '' | a SADD k x;wait 5;b SET k old;wait 5;a SADD k y;heal;a SREM k y | {x} | END_KEY_WITH_LAST_ELEMENT
        expiry does not uncover it | a SET k old;b SADD k x y | a PEXPIREAT k @50;wait 100 | none |
        a late value replaces an expired count | a HINCRBY k f 4;a HSET k g 1 h 1 | a PEXPIREAT k @50;wait 100;a HSET k h 2;a HSET k f 100;b HINCRBY k f 64;b PEXPIREAT k @900 | {f=164 g=1 h=2} @900 | REPLACE_EXPIRED_ELEMENT
        a removal takes an expired value along | a HSET k e 1 g 1 f 7;a PEXPIREAT k @50 | b PEXPIREAT k @900;wait 100;a HSET k h 1;a HINCRBY k f 2;a HDEL k f | {e=1 g=1 h=1} @900 | REPLACE_EXPIRED_ELEMENT
        also from the head | a HSET k f 7;a HSET k e 1 g 1;a PEXPIREAT k @50 | b PEXPIREAT k @900;wait 100;a HSET k h 1;a HINCRBY k f 2;a HDEL k f | {e=1 g=1 h=1} @900 | REPLACE_EXPIRED_ELEMENT
        also in a row | a HSET k g 1 h 1;a HINCRBY k f 4 | a PEXPIREAT k @50;wait 100;a HSET k h 2;a HSET k f 100;b HINCRBY k f 64;b PEXPIREAT k @900 | {f=164 g=1 h=2} @900 |
        also if that count goes on | b HSET k g 1 h 1;b HINCRBY k f 4 | a PEXPIREAT k @50;wait 100;a HSET k h 2;a HSET k f 100;b HINCRBY k f 64;b PEXPIREAT k @900 | {f=164 g=1 h=2} @900 | REPLACE_EXPIRED_ELEMENT
        the renewed rest of a deleted count stays | a INCRBY k 2 | b PEXPIREAT k @50;wait 100;a INCRBY k 4;a PEXPIREAT k @900;a INCRBY k 16;b DEL k | 20 @900 |
        a merge that empties a set keeps an unseen string | a SADD k x y | b SET k text;a SADD k z;a SREM k z | text | MERGE_KEEPS_HIDDEN_VALUES
        and the time of unseen members | a SADD k x y z;a PEXPIREAT k @900 | cut c;c SADD k v w;a SREM k x y;b SREM k z;exchange;wait 5 | {v w} @900 | MERGE_KEEPS_HIDDEN_VALUES
        the last removal ends a time beside expired members | a SADD k x y;a PEXPIREAT k @50;wait 100 | b SADD k unseen;a SADD k v w;a PEXPIREAT k @900;a SREM k v w | {unseen} | END_KEY_WITH_LAST_ELEMENT
        an older value outlasts the last field | a HSET k f 1 g 1 | b HSET k g 2;a HSET k g 3;a HPEXPIREAT k @50 FIELDS 2 f g;heal;wait 100 | {g=2} | END_WITH_LAST_VALUE
        a renewal of the key revives no expired field | b HSET k f 1 g 1 | a PEXPIREAT k @50;a HPEXPIREAT k @150 FIELDS 1 g;wait 100;a HSET k f 2;b PEXPIREAT k @900;wait 100 | {f=2} @900 |
        nor one in the head | b HSET k g 1;b HSET k f 1 | a PEXPIREAT k @50;a HPEXPIREAT k @150 FIELDS 1 g;wait 100;a HSET k f 2;b PEXPIREAT k @900;wait 100 | {f=2} @900 |
        emptying a new set erases no renewed one | a SADD k x y;a PEXPIREAT k @50 | b PEXPIREAT k @900;wait 100;a SADD k v w;a SREM k v w | {x y} @900 |
        nor does the expiry of a new field | a HSET k e 1 f 1;a PEXPIREAT k @50 | b PEXPIREAT k @900;wait 100;a HSET k g 1 h 1;a HPEXPIREAT k @150 FIELDS 2 g h;wait 100 | {e=1 f=1} @900 |
        nor does a second renewal | a SADD k x y;a PEXPIREAT k @50 | b PEXPIREAT k @500;wait 100;a SADD k v w;a SREM k v w;heal;b PEXPIREAT k @900 | {x y} @900 | BIND_NOTE_TO_DEADLINES
        emptying a new set erases none whose time was deleted | a SADD k x y;a PEXPIREAT k @50 | b DEL k;a SADD k p q;wait 100;a SADD k v w;a SREM k v w | {p q} | BIND_NOTE_TO_DEADLINES
        or went with the last member | a SADD k x;a PEXPIREAT k @50 | b SREM k x;a SADD k p q;wait 100;a SADD k v w;a SREM k v w | {p q} | BIND_NOTE_TO_DEADLINES
        the last field ends no hash whose time was deleted | a HSET k e 1 f 1;a PEXPIREAT k @50 | b DEL k;a HSET k p 1 q 1;wait 100;a HSET k g 1 h 1;a HPEXPIREAT k @150 FIELDS 2 g h;wait 100 | {p=1 q=1} | BIND_NOTE_TO_DEADLINES
        or was replaced by a SET | a HSET k e 1 f 1;a PEXPIREAT k @50 | b SET k text PXAT @80;a HSET k p 1 q 1;wait 100;a HSET k g 1 h 1;a HPEXPIREAT k @150 FIELDS 2 g h;wait 100 | {p=1 q=1} | BIND_NOTE_TO_DEADLINES
        an emptied set stays absent after a late renewal | a SADD k x y;a PEXPIREAT k @50;wait 100;a SADD k v w;a PEXPIREAT k @500 | b PEXPIREAT k @900;a SREM k v w | none |
        the last field still ends a renewed hash | a HSET k e 1 f 1;a PEXPIREAT k @50;wait 100 | a HSET k g 1 h 1;a HPEXPIREAT k @150 FIELDS 2 g h;a PEXPIREAT k @900;wait 100;a EXISTS k | none |
        a deleted count is not renewed | a INCRBY k 5 | b DEL k;a PEXPIREAT k @50;a INCRBY k 2;wait 100;b INCRBY k 64;b PEXPIREAT k @900 | 64 @900 |
        nor are deleted rows | a HSET k a 1 b 1 | b DEL k;a PEXPIREAT k @50;a HSET k b 2;wait 100;b HSET k c 1;b PEXPIREAT k @900 | {c=1} @900 |
        a cleanup keeps the deadline that bridges two others | a HSET k a 1;a PEXPIREAT k @50 | a PEXPIREAT k @300;wait 100;b HSET k b 1 c 1;b PEXPIREAT k @9000;heal;b HPEXPIREAT k @200 FIELDS 1 c;wait 300;b HSET k b 2;wait 1500;wait 100 | {a=1 b=2} @9000 |
        a count gets no time that a SET has escaped | a SET k 1 | a PEXPIREAT k @900;b SET k 2 PXAT @500;heal;a INCRBY k 1 | 3 @500 | NEW_KEY_DROPS_DEADLINE
        a late count erases no renewed field | a HSET k a 1 b 5;a PEXPIREAT k @50 | a PEXPIREAT k @900;wait 100;b HINCRBY k b 64 | {a=1 b=69} @900 | KEEP_EXPIRED_VALUES
        a late write erases no field with its own renewal | a HSET k a 1 c 1 | b HPEXPIREAT k @50 FIELDS 1 a;a HPEXPIREAT k @900 FIELDS 1 a;wait 100;b HSET k b 1 | {a=1 b=1 c=1} |
        nor if that was the last field | a HSET k a 1 c 1 | b HPEXPIREAT k @50 FIELDS 2 a c;a HPEXPIREAT k @900 FIELDS 2 a c;wait 100;b HSET k b 1 | {a=1 b=1 c=1} |
        a new count has no old field time | a HSETEX k PXAT @300 FIELDS 1 f 1;a PEXPIREAT k @50 | wait 100;a HINCRBY k f 2;wait 300 | {f=2} | NEW_KEY_DROPS_DEADLINE
        a separate series extends a shortened one | '' | a SADD k x;a PEXPIREAT k @600;wait 5;b SADD k y;b PEXPIREAT k @300;a PEXPIREAT k @50;wait 100;b PEXPIREAT k @900 | {x y} @900 |
        a removal that finds nothing keeps a time | a HSET k f 1 g 1 | c HINCRBY k f 2;cut c;b DEL k;a PEXPIREAT k @900;exchange;a HDEL k f | {f=2} @900 | IDLE_REMOVAL_KEEPS_DEADLINE
        a new key has no old time | a SADD k x y;a PEXPIREAT k @500 | a SREM k x;b SREM k y;heal;a SADD k z | {z} | NEW_KEY_DROPS_DEADLINE
        """)
    void replicasAgreeOn(String name, String shared, String apart, String shown, @Nullable Safeguard needed) {
        String history = shared + ";heal;" + apart;
        assertEquals(shown, shownAfter(history, false, Safeguards.ALL));
        assertEquals(shown, shownAfter(history, true, Safeguards.ALL), "with rows");
        if (needed != null) {
            Safeguards off = Safeguards.without(needed);
            assertNotEquals(
                    List.of(shown, shown),
                    List.of(shownAfter(history, false, off), shownAfter(history, true, off)),
                    "without " + needed);
        }
    }

    /// Only the renewal of `b` keeps the first count alive. `b` then shortens its time, and has not seen the increment.
    @Test
    void anIncrementDoesNotJoinACountThatOnlyAConcurrentRenewalKeepsAlive() {
        String history =
                "a INCRBY k 5;heal;a PEXPIREAT k @50;b PEXPIREAT k @900;heal;wait 100;a INCRBY k 1;b PEXPIREAT k @60";
        assertEquals("1", shownAfter(history, false, Safeguards.ALL));
        assertEquals("none", shownAfter(history, false, Safeguards.without(Safeguard.NEW_COUNT_AFTER_PASSED_EXPIRY)));
    }

    /// `a` has missed that the hash is large. The increment takes effect when it is executed, after its read.
    @ParameterizedTest
    @CsvSource({"0, 164, none", "100, 64, {f=64}"})
    void anIncrementStartsANewKeyIfTheOldOneExpiresAfterItsRead(long delayMillis, String reply, String shown) {
        var nodes = new ThreeNodes("k", true, Safeguards.ALL);
        nodes.run("a HINCRBY k f 2;cut a;b HSET k f 100 g 1 h 1;b PEXPIREAT k @50;join");
        int ticket = nodes.submit("a HINCRBY k f 64");
        nodes.deliverUntil(ReplicaRequest.ExecuteWrite.class::isInstance);
        nodes.advance(delayMillis);
        nodes.run("wait 100");
        assertEquals(reply, nodes.replyTo(ticket));
        assertEquals(shown, nodes.shown());
    }

    /// `a` has missed a renewal, and cannot reach the other replicas to clean up.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsTheFirstExpiredLivesWhileItIsCutOff(boolean isLarge) {
        ThreeNodes nodes = passive(isLarge, Safeguards.ALL);
        nodes.run("a SADD k x y;a PEXPIREAT k @50;heal;cut a;b PERSIST k;wait 100");
        int siblings = 0;
        for (int life = 1; life <= 4 * Addition.EXPIRED_LIVES_MAX; life++) {
            nodes.run("a SADD k m%d n%<d;a PEXPIREAT k @%d;wait 100".formatted(life, 103 * life + 50));
            siblings = life <= 2 * Addition.EXPIRED_LIVES_MAX
                    ? nodes.objectAt("a").siblings().size()
                    : siblings;
            assertTrue(nodes.objectAt("a").siblings().size() <= siblings, "it grows in life " + life);
        }
        if (!isLarge) {
            assertEquals(
                    2 * (Addition.EXPIRED_LIVES_MAX + 1), values(nodes, "a").size(), "with the last life");
        }
        assertEquals("1 1", nodes.run("heal;a SMISMEMBER k x y"));
    }

    private static List<Sibling> values(ThreeNodes nodes, String node) {
        return nodes.objectAt(node).siblings().stream().filter(Sibling::isValue).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removesExpiredValuesInTheBackground(boolean isLarge) {
        var nodes = new ThreeNodes("k", isLarge, Safeguards.ALL);
        nodes.run("a SADD k x y z;a PEXPIREAT k @50;wait 100;a SADD k new;wait " + Cleanups.GRACE_MILLIS);
        for (String node : List.of("a", "b", "c")) {
            assertEquals("{new}", nodes.shownAt(node));
            assertFalse(nodes.objectAt(node).holdsExpiredAt(Long.MAX_VALUE - 1), () -> node + nodes.objectAt(node));
            // The deadline may still hide rows.
            assertEquals(isLarge ? 1 : 0, nodes.objectAt(node).expiries().size());
        }
        assertEquals(0, nodes.roundTripsOf("wait 9000"), "nothing is left to do");
    }

    @ParameterizedTest
    @CsvSource({"false, true, {new x y}", "true, true, {new x y}", "false, false, {new}"})
    void readsRenewalsBeforeItRemovesExpiredValues(boolean isLarge, boolean isOn, String shown) {
        String history = "a SADD k x y;a PEXPIREAT k @50;heal;c PERSIST k;wait 100;a SADD k new;wait 1000;wait 1000";
        Safeguards safeguards = isOn ? Safeguards.ALL : Safeguards.without(Safeguard.READ_RENEWALS_BEFORE_CLEANUP);
        assertEquals(shown, shownAfter(history, isLarge, safeguards));
    }

    /// Nodes of 0.7 cannot decode a note that is bound to deadlines.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bindsANoteToDeadlinesOnlyAfterAnUpgrade(boolean isUpgraded) {
        ThreeNodes nodes = passive(true, Safeguards.ALL);
        nodes.useFeatures(feature -> isUpgraded || feature != Feature.BOUND_ROW_NOTES);
        nodes.run("a SADD k x y;a PEXPIREAT k @50;wait 100;a SADD k v w;a PEXPIREAT k @900;a SREM k v w");
        StoredObject head = nodes.objectAt("a");
        assertEquals(
                List.of(isUpgraded ? 1 : -1),
                head.siblings().stream()
                        .filter(Sibling::isCorrection)
                        .map(note ->
                                assertInstanceOf(RowNote.class, note.part()).deadlines())
                        .toList());
        assertEquals(head, DataTypes.readObject(head.encoded()));
        assertEquals("0", nodes.run("a EXISTS k"));
    }

    /// Nodes of 0.6 cannot derive the time of an addition, nor decode the view of an expiry event.
    @ParameterizedTest
    @CsvSource({"SADD k x, SADD k y, {x y}", "SET k 1, INCRBY k 2, 3", "PFADD k x, PFADD k y, about 2"})
    void copiesTimesAndCreatesNoNewKindOfEventDuringAnUpgrade(String create, String add, String shown) {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL);
        nodes.useFeatures(feature -> feature != Feature.DERIVED_EXPIRY);
        nodes.run("a " + create + ";a PEXPIREAT k @500;b " + add);
        assertNull(nodes.objectAt("c").expiries().getFirst().expiry().view());
        assertEquals(
                nodes.objectAt("c").expiresAt(), values(nodes, "c").getLast().storedExpiryTime());
        assertEquals(shown + " @500", nodes.shown());

        nodes.useFeatures(_ -> true);
        nodes.run("a PEXPIREAT k @900;wait 600");
        assertNotNull(nodes.objectAt("c").expiries().getFirst().expiry().view());
        assertEquals(shown + " @900", nodes.shown());
    }

    @ParameterizedTest
    @CsvSource({"SADD k x, SADD k y, {y}", "SET k 5, INCRBY k 2, 2", "PFADD k x, PFADD k y, about 1"})
    void correctsAnOutdatedCopyDuringAnUpgrade(String create, String add, String shown) {
        var nodes = new ThreeNodes("k", false, Safeguards.ALL);
        nodes.useFeatures(feature -> feature != Feature.DERIVED_EXPIRY);
        nodes.run("a " + create + ";a PEXPIREAT k @500;cut a;b DEL k;join;a " + add);
        assertEquals(shown, nodes.shown());
    }
}
