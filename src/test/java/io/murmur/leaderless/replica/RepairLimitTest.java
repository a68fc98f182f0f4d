package io.murmur.leaderless.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.PushItems;
import io.murmur.leaderless.value.type.collection.RemoveItems;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.storage.rocks.Keys;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that no write leaves an object that repair cannot send.
class RepairLimitTest {

    private static final String KEY = "passive:key";
    private static final String HALF = "x".repeat(TestLane.REPAIR_BYTES_MAX / 2);

    private TestLane lane = new TestLane(0xA);

    @Test
    void refusesALargeValueOnBothRoutes() {
        assertRefused(lane.set(KEY, HALF + HALF, null));
        assertRefused(new ReplicaRequest.ExecuteWrite(
                lane.routing(), Key.of(KEY), Mutation.set(Value.of(HALF + HALF)), null, lane.operation(), null, true));
    }

    @Test
    void acceptsItWithoutTheSafeguard() {
        lane = new TestLane(0xA, Safeguards.without(Safeguard.REFUSE_UNREPAIRABLE_WRITE));
        assertTrue(lane.write(KEY, HALF + HALF, null).isAlive());
    }

    @Test
    void acceptsAnActiveWriteThatTheOtherReplicasCanMerge() {
        assertTrue(lane.write("key", "x".repeat(4 * TestLane.REPAIR_BYTES_MAX - 100), null)
                .isAlive());
    }

    @Test
    void refusesAnActiveWriteThatTheOtherReplicasCannotMerge() {
        lane.write("key", HALF.repeat(5), null);
        assertRefused(lane.set("key", HALF.repeat(4), VersionVector.EMPTY));
        assertRefused(new ReplicaRequest.ExecuteWrite(
                lane.routing(),
                Key.of("new"),
                Mutation.set(Value.of(HALF.repeat(8))),
                null,
                lane.operation(),
                null,
                true));
    }

    @Test
    void refusesThePushThatOverfillsAnActiveList() {
        Mutation push = new PushItems(false, List.of(Value.of(HALF.repeat(3))));
        lane.handle(program("key", push));
        lane.handle(program("key", push));
        assertEquals(6, lane.row("key").valueBytes() / HALF.length());
        assertRefused(program("key", push));
    }

    @Test
    void countsSiblingsButNotTheReplacedValue() {
        lane.write(KEY, HALF, null);
        assertRefused(lane.set(KEY, HALF, VersionVector.EMPTY));
        assertEquals(HALF.length() + 1, lane.write(KEY, HALF + "y", null).valueBytes());
    }

    @Test
    void refusesThePushThatOverfillsAList() {
        lane.handle(program(push()));
        assertRefused(program(push()));
    }

    @Test
    void refusesAndReportsAMergeThatDoesNotFitIntoMemory() {
        StoredObject own = lane.write("key", HALF.repeat(5), null);
        StoredObject other = new TestLane(0xB).write("key", HALF.repeat(4), null);
        var decision = lane.handle(lane.merge("key", other));
        assertEquals(List.of(new ReplicaNotice.TooLarge(0, Key.of("key"))), TestLane.notices(decision.sendNow()));
        assertEquals(own, lane.row("key"));
        assertFalse(lane.replica().clock().covers(other.siblings().getFirst().dot()));

        lane.write("key", "shrunk", null);
        lane.handle(lane.merge("key", other));
        assertEquals(2, lane.row("key").siblings().size());
    }

    @Test
    void aKeyThatMergesHaveOverfilledCanShrink() {
        for (long node = 0xB; node <= 0xD; node++) {
            TestLane other = new TestLane(node);
            other.executeWith(runnerOf(KEY, push()));
            other.handle(new ReplicaRequest.Execute(
                    other.routing(), List.of(Key.of(KEY)), Value.EMPTY, other.operation(), true));
            StoredObject pushed = other.row(KEY);
            lane.handle(lane.merge(KEY, pushed, pushed.siblings().getFirst().dot()));
        }
        assertTrue(lane.row(KEY).valueBytes() > 3 * HALF.length());

        lane.handle(program(new RemoveItems(BitSet.valueOf(new byte[] {1}))));
        assertEquals(2, lane.row(KEY).valueBytes() / HALF.length());
        assertRefused(program(new PushItems(false, List.of(Value.of("small")))));

        lane.handle(lane.delete(KEY, null));
        assertFalse(lane.row(KEY).isAlive());
    }

    private static Mutation push() {
        return new PushItems(false, List.of(Value.of(HALF)));
    }

    private ReplicaRequest.Execute program(Mutation effect) {
        return program(KEY, effect);
    }

    private ReplicaRequest.Execute program(String key, Mutation effect) {
        lane.executeWith(runnerOf(key, effect));
        return new ReplicaRequest.Execute(lane.routing(), List.of(Key.of(key)), Value.EMPTY, lane.operation(), true);
    }

    private static CommandRunner runnerOf(String key, Mutation effect) {
        return new CommandRunner() {
            @Override
            public void beginBatch() {}

            @Override
            public boolean isBatchFull() {
                return false;
            }

            @Override
            public Value run(Value program, Keys keys, Now now) {
                keys.apply(Key.of(key), effect);
                return program;
            }
        };
    }

    private void assertRefused(ReplicaRequest.Change write) {
        var decision = lane.handle(write);
        assertEquals(List.of(), decision.events());
        assertEquals(
                List.of(new ReplicaReply.Refused(write.routing().correlation(), Refusal.TOO_MANY_ELEMENTS)),
                TestLane.replies(decision.sendNow()));
    }
}
