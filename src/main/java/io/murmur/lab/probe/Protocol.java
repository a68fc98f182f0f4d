package io.murmur.lab.probe;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;

/// The six ways to synchronise data, and the settings of a namespace for each.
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

    /// Its name for users.
    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The settings as arguments of `murmur plan namespace`.
    public List<String> settings() {
        return List.of(settings.split(" ", -1));
    }

    /// The configuration of a namespace with this protocol.
    public String hocon(String namespace) {
        return "murmur.namespaces." + namespace + " { "
                + String.join(", ", settings()).replace("=", " = ") + " }";
    }

    public boolean isLeaderless() {
        return this == ACTIVE || this == PASSIVE;
    }

    /// Whether it is a commit protocol. That runs only if a command has keys in two Raft groups.
    public boolean isCommit() {
        return this == TWO_PHASE || this == THREE_PHASE;
    }
}
