package io.murmur.machine.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.transfer.TransferWorld.Faults;
import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs many seeds with faults. No wrong message may be delivered, the limits must hold at each step, and all
/// messages must get through after the faults end.
@Execution(ExecutionMode.CONCURRENT)
class TransferSimulationTest {

    private static final int NODES = TransferRun.NODES;
    private static final Seeds SEEDS = Seeds.of(50, 250);
    private static final Seeds FEW_SEEDS = Seeds.of(10, 50);
    private static final int MESSAGE_BYTES_MAX = TransferRun.MESSAGE_BYTES_MAX;

    private static void goodTimes(TransferWorld world) {
        world.faults(Faults.NONE);
        world.run(45_000);
        assertTrue(world.isQuiet(), "something is held for ever");
        List<Long> fresh = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            fresh.add(world.submit(i % NODES, (i + 1) % NODES, 8 + world.random.nextInt(MESSAGE_BYTES_MAX - 8)));
        }
        world.run(20_000);
        for (long ticket : fresh) {
            assertTrue(world.check.wasTaken(ticket), "ticket " + ticket);
        }
        assertTrue(world.isQuiet(), "something is held after all is done");
        world.checkTheEnd();
    }

    private interface Run {
        void of(long seed);
    }

    private static void forEachSeed(Seeds seeds, Run run) {
        for (long seed : seeds.stream().toArray()) {
            try {
                run.of(seed);
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
            }
        }
    }

    @Test
    void survivesLossDuplicationDelayAndRestarts() {
        forEachSeed(SEEDS, seed -> goodTimes(TransferRun.badTimes(seed)));
    }

    @Test
    void deliversAllMessagesWithoutFaults() {
        forEachSeed(FEW_SEEDS, seed -> {
            TransferLimits limits = TransferRun.limits(new SplittableRandom(seed));
            TransferWorld world = new TransferWorld(seed, NODES, limits, new TransferCheck(limits));
            List<Long> tickets = new ArrayList<>();
            for (int i = 0; i < 15; i++) {
                tickets.add(world.submit(i % NODES, (i + 1) % NODES, 8 + world.random.nextInt(10_000)));
            }
            world.run(20_000);
            tickets.forEach(ticket -> assertTrue(world.check.wasTaken(ticket), "ticket " + ticket));
            assertEquals(Map.of(), world.check.givenUp());
        });
    }

    @Test
    void deliversMostMessagesDespiteFiftyPercentLoss() {
        int[] taken = new int[1];
        forEachSeed(SEEDS, seed -> {
            TransferLimits limits = TransferRun.limits(new SplittableRandom(seed));
            TransferWorld world = new TransferWorld(seed, 2, limits, new TransferCheck(limits));
            world.faults(new Faults(50, 10, 0, 0));
            long ticket = world.submit(0, 1, 5_000);
            world.run(31_000);
            taken[0] += world.check.wasTaken(ticket) ? 1 : 0;
            world.checkTheEnd();
        });
        assertTrue(taken[0] >= SEEDS.minimum(201), taken[0] + " of " + SEEDS.count());
    }

    /// A node that always has more messages to send, of any size, must not prevent other nodes from sending.
    @Test
    void noSenderStarves() {
        forEachSeed(FEW_SEEDS, seed -> {
            TransferLimits limits = TransferRun.limits(new SplittableRandom(seed));
            TransferWorld world = new TransferWorld(seed, NODES, limits, new TransferCheck(limits));
            flood(world, 1, MESSAGE_BYTES_MAX, 20);
            flood(world, 1, 100, 20);
            world.run(1_000);
            long start = world.millis();
            List<Long> rare = List.of(
                    world.submit(1, 0, 100),
                    world.submit(2, 0, 100),
                    world.submit(1, 0, MESSAGE_BYTES_MAX),
                    world.submit(2, 0, MESSAGE_BYTES_MAX));
            world.run(10_000);
            for (long ticket : rare) {
                var givenUp = world.check.givenUp().get(ticket);
                boolean isRefused = givenUp != null && givenUp.reason() == GiveUpReason.NO_ROOM;
                boolean isTaken = world.check.wasTaken(ticket) && world.takenAtMillis(ticket) - start < 5_000;
                assertTrue(isRefused || isTaken, "ticket " + ticket);
            }
        });
    }

    /// Makes `from` send messages to node 0 continuously, with `atOnce` messages in flight.
    private static void flood(TransferWorld world, int from, int bytes, int atOnce) {
        world.after(50 * TransferWorld.MILLI, () -> {
            if (world.sender(from).transfers().size() < atOnce) {
                world.submit(from, 0, bytes);
            }
            flood(world, from, bytes, atOnce);
        });
    }
}
