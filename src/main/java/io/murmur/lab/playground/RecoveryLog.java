package io.murmur.lab.playground;

import io.murmur.lab.probe.Inspector;
import io.murmur.lab.proxy.Transit;
import io.murmur.transport.wire.message.MessageKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Records how replicas converge after a heal or a restart, so that the page can replay it slowly. It keeps the first
/// message of each phase, and each change of a replica. Thread-safe.
final class RecoveryLog {

    /// The phases of a recovery. Each phase is recognised by the kinds of message that it uses.
    enum Phase {
        HEARTBEAT,
        GOSSIP,
        DIGEST,
        MERKLE,
        CLOCKS,
        FETCH,
        REPAIR,
        NOTICE,
        CONSENSUS;

        static @Nullable Phase of(MessageKind kind) {
            return switch (kind) {
                case HELLO -> HEARTBEAT;
                case GOSSIP_SUMMARY, GOSSIP_DIGEST, GOSSIP_DELTA -> GOSSIP;
                case ANNOUNCED -> DIGEST;
                case HOLDINGS_SKETCHED, HOLDINGS_LISTED, KEYS_LISTED -> MERKLE;
                case CLOCKS_SHOWN -> CLOCKS;
                case SEND_MISSING, SEND_OBJECTS -> FETCH;
                case MISSING_SENT, OBJECTS_SENT -> REPAIR;
                case UNPUSHED -> NOTICE;
                case PARTITIONS -> CONSENSUS;
                default -> null;
            };
        }
    }

    private final int number;
    private final long startNanos = System.nanoTime();
    private final List<PlaygroundState.Row> initialRows;
    private final BiPredicate<Integer, Integer> isAffected;
    private final List<PlaygroundState.Event> events = new ArrayList<>();
    private final Set<Phase> seenPhases = EnumSet.noneOf(Phase.class);
    private List<PlaygroundState.Row> previousRows;
    private boolean isFinished;

    /// @param isAffected tests whether the fault had blocked the messages from one node to another
    RecoveryLog(int number, List<PlaygroundState.Row> initialRows, BiPredicate<Integer, Integer> isAffected) {
        this.number = number;
        this.initialRows = List.copyOf(initialRows);
        this.previousRows = this.initialRows;
        this.isAffected = isAffected;
    }

    /// Records a message that passed the proxy, if it is the first of its phase on an affected link.
    synchronized void record(Transit transit) {
        if (isFinished || !isAffected.test(transit.from(), transit.to())) {
            return;
        }
        for (MessageKind kind : transit.kinds()) {
            Phase phase = Phase.of(kind);
            if (phase != null && seenPhases.add(phase)) {
                String phaseName = phase.name().toLowerCase(Locale.ROOT);
                events.add(new PlaygroundState.Event(
                        elapsedMillis(), phaseName, transit.from(), transit.to(), null, null));
                if (phase == Phase.MERKLE) {
                    // Earlier fetches were for `passive` writes. The fetches that result from the Merkle comparison
                    // are a separate step, so record them too.
                    seenPhases.removeAll(EnumSet.of(Phase.FETCH, Phase.REPAIR));
                }
            }
        }
    }

    /// Records an event for each replica that has changed since the previous call.
    synchronized void record(List<PlaygroundState.Row> rows) {
        for (int row = 0; row < rows.size(); row++) {
            for (int node = 0; node < rows.get(row).cells().size(); node++) {
                Inspector.Replica current = rows.get(row).cells().get(node);
                Inspector.Replica previous = previousRows.get(row).cells().get(node);
                if (current != null && (previous == null || !current.values().equals(previous.values()))) {
                    events.add(new PlaygroundState.Event(
                            elapsedMillis(), "stored", node, node, rows.get(row).protocol(), current));
                }
            }
        }
        previousRows = List.copyOf(rows);
    }

    long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    synchronized void finish() {
        isFinished = true;
    }

    synchronized boolean isFinished() {
        return isFinished;
    }

    synchronized PlaygroundState.Recovery snapshot() {
        return new PlaygroundState.Recovery(number, isFinished, initialRows, List.copyOf(events));
    }
}
