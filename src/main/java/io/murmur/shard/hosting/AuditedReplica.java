package io.murmur.shard.hosting;

import io.murmur.consensus.group.message.GroupMessage.AskDigests;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.Condition;
import io.murmur.consensus.group.message.GroupMessage.Digests;
import io.murmur.consensus.group.message.GroupMessage.Held;
import io.murmur.consensus.group.message.GroupMessage.ReplicaStatus;
import io.murmur.consensus.group.message.GroupMessage.Scope;
import io.murmur.consensus.group.snapshot.RowSummaries;
import io.murmur.machine.NodeId;
import io.murmur.shard.rows.DetachedPage;
import io.murmur.shard.rows.RecentRows;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Serves the requests of [Audits] at one replica: it replies with the digests of a page of rows, or with the
/// contents of some keys. The disk is read on a background thread.
final class AuditedReplica {

    private static final int PAGE_ROWS = 1_000;

    private final ShardFiles files;
    private final GroupHost host;
    private final RecentRows rows;
    private final BooleanSupplier isDamaged;

    AuditedReplica(ShardFiles files, GroupHost host, BooleanSupplier isDamaged) {
        this.files = files;
        this.host = host;
        this.rows = host.recentRows();
        this.isDamaged = isDamaged;
    }

    void serve(NodeId from, AskDigests request) {
        ReplicaStatus initialStatus = status(request.scope());
        if (initialStatus.condition() != Condition.WHOLE) {
            host.send(from, new Digests(request.requestId(), initialStatus, List.of(), null));
            return;
        }
        DetachedPage page = rows.detach(request.after(), PAGE_ROWS);
        AtomicReference<@Nullable Digests> result = new AtomicReference<>();
        // The first task reads on a background thread. The second one then replies on the shard's thread.
        files.read(
                () -> {
                    try {
                        DetachedPage.Content content = page.read();
                        if (content != null) {
                            result.set(RowSummaries.digests(
                                    request.requestId(), initialStatus, content.rows(), content.upTo()));
                        }
                    } catch (UncheckedIOException damaged) {
                        result.set(new Digests(request.requestId(), asUnreadable(initialStatus), List.of(), null));
                        // Rethrow, so that the shard learns of the corruption.
                        throw damaged;
                    }
                },
                () -> {
                    Digests digests = result.get();
                    if (digests != null) {
                        host.send(from, digests);
                    }
                });
    }

    void serve(NodeId from, AskHeld request) {
        files.read(() -> request.keys().forEach(rows::load), () -> {
            ReplicaStatus status = status(request.scope());
            Held held;
            try {
                held = status.condition() == Condition.WHOLE
                        ? RowSummaries.held(request, status, rows, host.group().contents(rows))
                        : new Held(request.requestId(), status, List.of());
            } catch (UncheckedIOException damaged) {
                held = new Held(request.requestId(), asUnreadable(status), List.of());
            }
            host.send(from, held);
        });
    }

    /// Returns the status that this replica reports. A node that knows of corrupt rows reports all its replicas as
    /// unreadable. It may soon discard them, so `DamageRepair` on other nodes must not rely on them.
    private ReplicaStatus status(Scope scope) {
        ReplicaStatus status = scope == Scope.SURVIVORS
                ? host.group().statusAsSurvivor()
                : host.group().status();
        return isDamaged.getAsBoolean() ? asUnreadable(status) : status;
    }

    private static ReplicaStatus asUnreadable(ReplicaStatus status) {
        return new ReplicaStatus(status.applied(), Condition.UNREADABLE, status.leader());
    }
}
