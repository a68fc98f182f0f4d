package io.murmur.leaderless.version;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Random;

/// Random dots and version vectors. There are few actors and mostly small counters, so that different draws
/// overlap.
public final class RandomVersions {

    /// In ascending order. Some ids have the sign bit set, since actors are ordered as unsigned numbers.
    public static final List<ActorId> ACTORS = List.of(
            new ActorId(new NodeId(1), 0),
            new ActorId(new NodeId(1), -1),
            new ActorId(new NodeId(2), 7),
            new ActorId(new NodeId(Long.MIN_VALUE), 1),
            new ActorId(new NodeId(-1), Long.MIN_VALUE));

    private final Random random;

    public RandomVersions(Random random) {
        this.random = random;
    }

    public ActorId actor() {
        return ACTORS.get(random.nextInt(ACTORS.size()));
    }

    /// A counter. It is mostly small, and sometimes near the limit of one varint byte or of a `long`.
    public long counter() {
        return switch (random.nextInt(12)) {
            case 0 -> 127 + random.nextInt(3);
            case 1 -> Long.MAX_VALUE - random.nextInt(3);
            default -> 1 + random.nextInt(6);
        };
    }

    public Dot dot() {
        return new Dot(actor(), counter());
    }

    public VersionVector vector() {
        VersionVector vector = VersionVector.EMPTY;
        for (int dots = random.nextInt(5); dots > 0; dots--) {
            vector = vector.with(dot());
        }
        return vector;
    }
}
