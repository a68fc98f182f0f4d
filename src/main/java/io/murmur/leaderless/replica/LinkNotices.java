package io.murmur.leaderless.replica;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Key;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Derives from the events of one batch what a gateway must report: the writes of its own cluster, which linked
/// clusters must fetch, and the writes of linked clusters, which cause keyspace events.
final class LinkNotices {

    private LinkNotices() {}

    static void publish(List<Recorded> events, ClusterState cluster, Consumer<ReplicaNotice> out) {
        Set<Integer> changed = new TreeSet<>();
        Set<ReplicaNotice> arrived = new LinkedHashSet<>();
        Predicate<ActorId> isLinked = writer -> cluster.linked().clusterOf(writer.node()) != null;
        for (Recorded recorded : events) {
            int partition = recorded.event().partition();
            if (!cluster.self().equals(cluster.gatewayOf(partition))) {
                continue;
            }
            // Adopted counters matter too, because a gap in a linked cluster's clock blocks sessions and purges.
            boolean isOwn = recorded.event() instanceof ReplicaEvent.ObjectChanged object
                    ? object.applied().stream().anyMatch(dot -> !isLinked.test(dot.actor()))
                    : recorded.event() instanceof ReplicaEvent.GapVoided gap && !isLinked.test(gap.actor());
            if (isOwn) {
                changed.add(partition);
            }
            RowChange row = recorded.row();
            if (row != null) {
                row.addedDots().stream()
                        .filter(dot -> isLinked.test(dot.actor()))
                        .flatMap(dot -> Stream.ofNullable(row.after().find(dot)))
                        .flatMap(sibling -> Stream.ofNullable(noticeOf(row, sibling)))
                        .forEach(arrived::add);
            }
        }
        if (!changed.isEmpty()) {
            out.accept(new ReplicaNotice.Changed(List.copyOf(changed)));
        }
        arrived.forEach(out);
    }

    /// Returns the notice of the keyspace event for a new sibling, or null if it causes none. A link carries only
    /// the effect of a write, and not its command. So the event is that of the simplest command with this effect.
    private static @Nullable ReplicaNotice noticeOf(RowChange row, Sibling sibling) {
        Key key = row.key().owner();
        Element element = sibling.element();
        Expiry expiry = sibling.expiry();
        if (element != null) {
            return noticeOf(key, element.type(), sibling.isValue());
        } else if (row.key().isElementRow()) {
            return null;
        } else if (sibling.isDelete()) {
            return !row.before().isAlive()
                    ? null
                    : sibling.isEviction()
                            ? new ReplicaNotice.KeyArrived(key, 'e', "evicted")
                            : new ReplicaNotice.KeyArrived(key, 'g', "del");
        } else if (sibling.isExpiry() && expiry != null) {
            return new ReplicaNotice.KeyArrived(key, 'g', expiry.atMillis() == Expiry.NEVER ? "persist" : "expire");
        } else if (sibling.keyTotal() != null) {
            return new ReplicaNotice.KeyArrived(key, '$', "incrby");
        } else if (sibling.part() instanceof HyperLogLogAddition) {
            return new ReplicaNotice.KeyArrived(key, '$', "pfadd");
        }
        return sibling.isPlainValue() ? new ReplicaNotice.KeyArrived(key, '$', "set") : null;
    }

    private static ReplicaNotice noticeOf(Key key, KeyType type, boolean adds) {
        return switch (type) {
            case STRING -> new ReplicaNotice.KeyArrived(key, '$', "set");
            case SET -> new ReplicaNotice.KeyArrived(key, 's', adds ? "sadd" : "srem");
            case HASH -> new ReplicaNotice.KeyArrived(key, 'h', adds ? "hset" : "hdel");
            case SORTED_SET -> new ReplicaNotice.KeyArrived(key, 'z', adds ? "zadd" : "zrem");
            case LIST -> new ReplicaNotice.KeyArrived(key, 'l', adds ? "rpush" : "lrem");
        };
    }
}
