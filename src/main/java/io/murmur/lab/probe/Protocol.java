package io.murmur.lab.probe;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;

/// The six protocols that the lab and the playground compare, each with the namespace settings that select it.
public enum Protocol {
    ACTIVE("protocol=active write-quorum=majority read-quorum=majority"),
    PASSIVE("protocol=passive write-quorum=1 read-quorum=1"),
    RAFT("protocol=raft together=on"),
    PAXOS("protocol=paxos"),
    TWO_PHASE("protocol=raft together=off commit=two-phase"),
    THREE_PHASE("protocol=raft together=off commit=three-phase");

    private final String settings;

    Protocol(String settings) {
        this.settings = settings;
    }

    /// Returns the name that users see, such as `two-phase`.
    @JsonValue
    public String displayName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns the settings as arguments for `murmur plan namespace`.
    public List<String> settings() {
        return List.of(settings.split(" ", -1));
    }

    /// Returns the configuration of a namespace with this protocol.
    public String hocon(String namespace) {
        return "murmur.namespaces." + namespace + " { "
                + String.join(", ", settings()).replace("=", " = ") + " }";
    }

    public boolean isLeaderless() {
        return this == ACTIVE || this == PASSIVE;
    }

    /// Returns whether this is two-phase or three-phase commit. These protocols run only for commands with keys in
    /// more than one Raft group.
    public boolean isCommitProtocol() {
        return this == TWO_PHASE || this == THREE_PHASE;
    }
}
