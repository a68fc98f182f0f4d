package io.murmur.sim.membership;

import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// A scenario in which all nodes stop, and some get a file copy of their data directory. The copy is either current, as
/// after a move to a new disk, or old. The nodes then start at random times, and some copies restart.
///
/// A copy must not serve if any member has stored a progress that the copy lacks. At the end, the operator brings the
/// newer directories back, but leaves the current copies, which must then serve.
final class CopiedDirectories {

    private static final long SECOND = 1_000 * World.MILLI;

    private final World world;
    private final SplittableRandom random;
    private final List<SimMember> members;
    private final Consumer<String> violations;

    CopiedDirectories(World world, List<SimMember> members, Consumer<String> violations) {
        this.world = world;
        this.random = world.stream();
        this.members = members;
        this.violations = violations;
    }

    /// Schedules the scenario, which ends at `endNanos`. All members must have started within three seconds.
    void schedule(long endNanos) {
        List<SimMember> shuffled = new ArrayList<>(members);
        Collections.shuffle(shuffled, random);
        int copies = 1 + random.nextInt(members.size());
        long stopNanos = 11 * SECOND;
        members.forEach(member -> member.useDisk(SimDisk.BLANK));
        world.after(stopNanos, () -> members.forEach(SimMember::crash));
        for (SimMember member : shuffled.subList(0, copies)) {
            boolean isOld = random.nextInt(4) != 0;
            world.after(isOld ? 4 * SECOND : stopNanos + 1, () -> {
                SimDisk copy = member.disk().copy();
                world.after(stopNanos + 2 - world.nanos(), () -> putBack(member, copy, isOld, endNanos));
            });
        }
        // Some nodes stay down until the end.
        shuffled.subList(copies, members.size()).stream()
                .filter(_ -> random.nextBoolean())
                .toList()
                .forEach(member -> world.after(stopNanos + random.nextLong(1, 6) * SECOND, member::start));
    }

    private void putBack(SimMember member, SimDisk copy, boolean isOld, long endNanos) {
        SimDisk newer = member.disk();
        member.useDisk(copy);
        world.after(random.nextLong(1, SECOND), member::start);
        if (random.nextBoolean()) {
            world.after(random.nextLong(2 * SECOND, 5 * SECOND), member::start);
        }
        // The other copies are in place a moment later, and only then do the stored memories count.
        world.after(1, () -> {
            if (members.stream().anyMatch(other -> other.disk().remembersMoreThan(copy, member.node()))) {
                watch(member, endNanos);
            }
        });
        if (isOld) {
            // The copy has run as another process, whose writes the operator gives up.
            world.after(endNanos - 1 - world.nanos(), () -> {
                member.crash();
                member.useDisk(newer.withNewIncarnation());
            });
        }
    }

    private void watch(SimMember member, long endNanos) {
        if (member.isAlive() && member.view().isConfirmed()) {
            violations.accept("the old copy of " + member.self().name() + " serves");
        } else if (world.nanos() + SECOND / 10 < endNanos - 1) {
            world.after(SECOND / 10, () -> watch(member, endNanos));
        }
    }
}
