package io.murmur.load.regions;

import io.murmur.lab.Testbed;
import io.murmur.lab.probe.Item;
import io.murmur.lab.probe.Protocol;
import java.util.List;

/// The kinds of namespace whose leaders the failover drill watches.
enum GroupKind {
    TOGETHER("`raft` together", Protocol.RAFT),
    /// Uses the lab's namespace for `three-phase`, with commands on single keys.
    SPREAD("`raft` spread", Protocol.THREE_PHASE),
    PAXOS("`paxos`", Protocol.PAXOS);

    private final String title;
    private final Protocol namespace;

    GroupKind(String title, Protocol namespace) {
        this.title = title;
        this.namespace = namespace;
    }

    String title() {
        return title;
    }

    /// Returns the protocol of the lab after which the namespace is named.
    Protocol namespace() {
        return namespace;
    }

    /// Returns a single key. Consecutive numbers are in consecutive partitions.
    Item item(Testbed testbed, int number) {
        return new Item(
                this == PAXOS ? Protocol.PAXOS : Protocol.RAFT,
                List.of(testbed.item(namespace, "failover", number).key()));
    }
}
