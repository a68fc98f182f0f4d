package io.murmur.cli.restore;

import io.murmur.cli.load.Payloads;
import io.murmur.cli.load.TargetCluster;
import io.murmur.cli.load.TargetNamespace;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.encoding.rdb.StreamContent;
import org.jspecify.annotations.Nullable;

/// Finds out whether a cluster would refuse a key. Limits that a node does not report count with their defaults.
final class Misfit {

    private static final int PAXOS_BYTES_MAX = 2 << 20;
    private static final int LEADERLESS_ELEMENTS_MAX = 10_000;

    private Misfit() {}

    /// Why the key does not fit, as the rest of a sentence that starts with "3 keys"; null if it fits.
    static @Nullable String of(DumpedKey key, String sourceProtocol, TargetNamespace target, TargetCluster cluster) {
        int bytes = key.payload().length();
        if (key.key().database() >= cluster.databases()) {
            return "are in numbered databases, which are off; run bin/murmur databases --on";
        } else if (!target.isRaft() && !target.isLeaderless() && bytes > PAXOS_BYTES_MAX) {
            return "exceed the 2 MiB that a key of the paxos namespace " + target.name() + " can have";
        } else if (bytes > cluster.valueBytesMax() && bytes > Payloads.bytesMax()) {
            return "are too large for the heap of this command; raise MURMUR_HEAP_MAX";
        }
        boolean mustDecode = !sourceProtocol.equals(target.protocol()) || bytes > cluster.valueBytesMax();
        return target.isLeaderless() && mustDecode ? inLeaderless(key, target, cluster) : null;
    }

    private static @Nullable String inLeaderless(DumpedKey key, TargetNamespace target, TargetCluster cluster) {
        String namespace = "the " + target.protocol() + " namespace " + target.name();
        return switch (Payloads.contentOrNull(key.payload().bytes())) {
            case null -> "cannot be decoded; use a newer version of Murmur, or raise MURMUR_HEAP_MAX";
            case Content.Items _ -> "are lists, which " + namespace + " cannot store";
            case StreamContent _ -> "are streams, which " + namespace + " cannot store";
            case Content.ExpiringHash _ -> "are hashes with expiring fields, which " + namespace + " cannot store";
            case Content.Elements elements
            when elements.held().size() > LEADERLESS_ELEMENTS_MAX ->
                "have more than the " + LEADERLESS_ELEMENTS_MAX + " elements that " + namespace + " allows";
            case Content.Text(var value)
            when value.length() > cluster.valueBytesMax() -> "exceed murmur.redis.value-bytes-max";
            case Content.Text _, Content.Elements _, Content.Unserved _ -> null;
        };
    }
}
