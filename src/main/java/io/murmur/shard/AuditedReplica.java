package io.murmur.shard;

import io.murmur.consensus.group.GroupMessage.AskDigests;
import io.murmur.consensus.group.GroupMessage.AskHeld;
import io.murmur.consensus.group.GroupMessage.Condition;
import io.murmur.consensus.group.GroupMessage.Digests;
import io.murmur.consensus.group.GroupMessage.Held;
import io.murmur.consensus.group.GroupMessage.Standing;
import io.murmur.consensus.group.RowSummaries;
import io.murmur.machine.NodeId;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Tells what a replica holds to those who compare it with others. Disks are read on another thread.
final class AuditedReplica {

    private static final int PAGE_ROWS = 1_000;

    private final Shard shard;
    private final RecentRows rows;
    private final HostedRaftGroup step;

    AuditedReplica(Shard shard, RecentRows rows, HostedRaftGroup step) {
        this.shard = shard;
        this.rows = rows;
        this.step = step;
    }

    void answer(NodeId from, AskDigests ask) {
        Standing before = standing();
        if (before.condition() != Condition.WHOLE) {
            step.send(from, new Digests(ask.question(), before, List.of(), null));
            return;
        }
        DetachedPage page = rows.detach(ask.after(), PAGE_ROWS);
        AtomicReference<@Nullable Digests> read = new AtomicReference<>();
        shard.read(
                () -> {
                    try {
                        DetachedPage.Content content = page.read();
                        if (content != null) {
                            read.set(RowSummaries.digests(ask.question(), before, content.rows(), content.upTo()));
                        }
                    } catch (UncheckedIOException damaged) {
                        read.set(new Digests(ask.question(), unreadable(before), List.of(), null));
                        throw damaged;
                    }
                },
                () -> {
                    Digests digests = read.get();
                    if (digests != null) {
                        step.send(from, digests);
                    }
                });
    }

    void answer(NodeId from, AskHeld ask) {
        shard.read(() -> ask.keys().forEach(rows::load), () -> {
            Standing standing = standing();
            Held held;
            try {
                held = standing.condition() == Condition.WHOLE
                        ? RowSummaries.held(ask, standing, rows)
                        : new Held(ask.question(), standing, List.of());
            } catch (UncheckedIOException damaged) {
                held = new Held(ask.question(), unreadable(standing), List.of());
            }
            step.send(from, held);
        });
    }

    /// [DamageRepair] at other nodes must not count on a replica that may be set aside.
    private Standing standing() {
        return shard.isDamaged() ? unreadable(step.standing()) : step.standing();
    }

    private static Standing unreadable(Standing standing) {
        return new Standing(standing.applied(), Condition.UNREADABLE, standing.leader());
    }
}
