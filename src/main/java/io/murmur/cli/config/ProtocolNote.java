package io.murmur.cli.config;

import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.config.EffectiveValue;
import io.murmur.config.settings.NodeSettings;
import java.util.List;
import java.util.Locale;

/// Builds the note that `murmur config check` prints about the protocol of the default namespace. The note matters
/// because the protocol takes longer to change once the namespace has keys.
final class ProtocolNote {

    private static final String PROTOCOL_KEY = "murmur.namespaces.default.protocol";
    private static final String NEEDS_RAFT =
            " Queues, streams and locks need protocol = raft or paxos. Scripts, pops and conditional writes such as"
                    + " SET NX also run with conditions = best-effort, but two clients can then both win.";

    private ProtocolNote() {}

    /// Returns the lines of the note.
    static List<String> lines(NodeSettings settings, List<EffectiveValue> values) {
        // A node that is not listed among the founders joins an existing cluster.
        if (!settings.cluster().terms().nodes().contains(settings.place().name())) {
            return List.of("This node joins a cluster, and takes the protocols of its namespaces from there.");
        }
        ReplicationProtocol protocol = settings.namespaces().defaultNamespace().protocol();
        boolean isSetExplicitly = values.stream()
                .anyMatch(value ->
                        value.key().equals(PROTOCOL_KEY) && !value.source().equals("default"));
        return List.of(
                PROTOCOL_KEY + (isSetExplicitly ? " is " : " is not set, so it is ")
                        + protocol.name().toLowerCase(Locale.ROOT) + ": " + describe(protocol),
                "Once the cluster is formed, only murmur plan changes the protocol, which may have to copy all keys."
                        + " This setting is then ignored; murmur status shows the protocols in use.");
    }

    private static String describe(ReplicationProtocol protocol) {
        return switch (protocol) {
            case RAFT ->
                "a leader orders all commands, as in a single Redis. Keys are served only while a majority of their"
                        + " replicas is reachable.";
            case PAXOS ->
                "a majority of its replicas decides each command on a key, without a leader. Transactions and atomic"
                        + " commands on several keys need protocol = raft.";
            case ACTIVE -> "keys have no leader, and concurrent writes are merged." + NEEDS_RAFT;
            case PASSIVE -> "keys have no leader, and a write is acknowledged when one replica has it." + NEEDS_RAFT;
        };
    }
}
