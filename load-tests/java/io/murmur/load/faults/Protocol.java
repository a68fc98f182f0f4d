package io.murmur.load.faults;

import java.util.Locale;

/// The protocols under test. Each has its own clients, so that an election does not count as a wait of `paxos`.
enum Protocol {
    RAFT,
    PAXOS;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
