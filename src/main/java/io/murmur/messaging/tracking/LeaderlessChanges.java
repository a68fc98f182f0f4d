package io.murmur.messaging.tracking;

import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Part;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Notifies [Tracking] when keys of leaderless namespaces change.
public final class LeaderlessChanges {

    private LeaderlessChanges() {}

    /// Returns the writer id under which replicas report the changes of an operation. See [Tracking#changed].
    public static long writerOf(OperationId operation) {
        return operation.origin() + operation.sequence();
    }

    /// Reports that a replica has stored a row, for any reason.
    public static void onRowStored(RowChange row, Tracking tracking) {
        // Purging a deleted key changes nothing for readers.
        if (tracking.isActive()
                && (row.before().isAlive() || !row.after().siblings().isEmpty())) {
            if (!row.key().isElementRow() || !row.addedDots().isEmpty()) {
                tracking.changed(row.key().owner(), writerOf(row));
            }
        }
    }

    /// Returns the writer id of the single operation that caused the change, if its client can know the resulting
    /// value. Returns 0 if a value has an expiry, or if concurrent values compete with the written ones.
    private static long writerOf(RowChange row) {
        if (row.after().hasFieldExpiry()) {
            return 0;
        }
        OperationId operation = null;
        Set<@Nullable Element> writtenElements = new LinkedHashSet<>();
        List<@Nullable Element> keptElements = new ArrayList<>();
        for (Sibling sibling : row.after().siblings()) {
            Part part = sibling.part();
            Element element = part == null ? null : part.element();
            if (sibling.expiry() != null) {
                return 0;
            } else if (row.before().holds(sibling.dot())) {
                keptElements.add(element);
            } else if (operation == null || operation.equals(sibling.operation())) {
                operation = sibling.operation();
                writtenElements.add(element);
            } else {
                return 0;
            }
        }
        // A null element stands for the whole value of the key, which competes with every value that was kept.
        boolean competes = writtenElements.contains(null)
                ? !keptElements.isEmpty()
                : keptElements.stream().anyMatch(writtenElements::contains);
        return operation == null || competes ? 0 : writerOf(operation);
    }

    /// Registers the next expiry of an object that a client of this node has read. Must be called before the reply
    /// is computed.
    public static void onObjectRead(Key key, StoredObject object, Tracking tracking) {
        if (!tracking.isActive()) {
            return;
        }
        long nowMillis = tracking.wallMillis();
        long nextExpiry = Expiry.NEVER;
        for (Sibling sibling : object.siblings()) {
            long expiresAt = sibling.isValue() ? object.expiryTimeOf(sibling) : Expiry.NEVER;
            nextExpiry = expiresAt > nowMillis ? Math.min(nextExpiry, expiresAt) : nextExpiry;
        }
        expireAt(key, nextExpiry, tracking);
    }

    /// Invalidates a key when a value that was read expires.
    public static void expireAt(Key key, long millis, Tracking tracking) {
        if (millis != Expiry.NEVER && tracking.isActive()) {
            tracking.scheduleExpiry(key, millis);
        }
    }
}
