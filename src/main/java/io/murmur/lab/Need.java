package io.murmur.lab;

import com.fasterxml.jackson.annotation.JsonValue;
import io.murmur.lab.probe.Protocol;
import java.util.Locale;
import java.util.Set;

/// The guarantees that an application needs from its protocol. The user states them with `--needs`, because they
/// cannot be measured.
public enum Need {
    CACHE("a cache, whose reads may be stale", Protocol.values()),
    DURABILITY(
            "fresh reads, and writes that survive the loss of a disk",
            Protocol.ACTIVE,
            Protocol.RAFT,
            Protocol.PAXOS,
            Protocol.TWO_PHASE,
            Protocol.THREE_PHASE),
    CONDITIONS(
            "locks and other conditional writes on one key",
            Protocol.RAFT,
            Protocol.PAXOS,
            Protocol.TWO_PHASE,
            Protocol.THREE_PHASE),
    TRANSACTIONS("transactions on several keys", Protocol.RAFT, Protocol.TWO_PHASE, Protocol.THREE_PHASE);

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Protocol> protocols;

    Need(String description, Protocol... protocols) {
        this.description = description;
        this.protocols = Set.of(protocols);
    }

    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String description() {
        return description;
    }

    boolean isMetBy(Protocol protocol) {
        return protocols.contains(protocol);
    }
}
