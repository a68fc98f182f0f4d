package io.murmur.load.javaclient;

import java.util.Locale;

/// The namespaces that both commands use.
enum Namespace {
    /// The default namespace, with one leader. Lettuce sends the keys of all namespaces to that node.
    RAFT,
    SPREAD,
    PAXOS,
    ACTIVE;

    static final String SETTINGS = """
        murmur.namespaces {
          default { protocol = raft }
          spread { protocol = raft, together = off }
          paxos { protocol = paxos }
          active { protocol = active }
        }
        """;

    String key(String name) {
        return this + ":" + name;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
