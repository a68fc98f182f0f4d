package io.murmur.load.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A group of three keys, which may be used in one transaction with `raft`. Families have no key in common, so each
/// family has its own history.
///
/// @param prefix the prefix of the keys, which determines their namespace
record KeyFamily(Protocol protocol, String prefix) {

    /// The settings of the namespaces. The default namespace has a single Raft group, so that `CLUSTER SLOTS` names
    /// its leader.
    static final String SETTINGS = """
        murmur.namespaces {
          default { protocol = raft }
          spread { protocol = raft, together = off }
          paxos { protocol = paxos }
        }
        """;

    private static final int TOGETHER = 2;
    /// The number of families in the spread namespace. It is higher, because each family has its own leader.
    private static final int SPREAD = 4;

    /// The number of families in the `paxos` namespace. Their keys have no hash tag, so that each node is the usual
    /// proposer for some keys.
    private static final int PAXOS = 6;

    /// Returns new families in all namespaces, for one stage of the drill.
    static List<KeyFamily> of(int stage) {
        List<KeyFamily> families = new ArrayList<>();
        for (int i = 0; i < TOGETHER; i++) {
            families.add(new KeyFamily(Protocol.RAFT, "together:" + stage + "." + i + ":"));
        }
        for (int i = 0; i < SPREAD; i++) {
            families.add(new KeyFamily(Protocol.RAFT, "spread:{" + stage + "." + i + "}:"));
        }
        for (int i = 0; i < PAXOS; i++) {
            families.add(new KeyFamily(Protocol.PAXOS, "paxos:" + stage + "." + i + ":"));
        }
        return families;
    }

    /// Returns the key of a string that is set, appended to and deleted.
    String text() {
        return prefix + "text";
    }

    /// Returns the key of a number that is incremented and deleted.
    String count() {
        return prefix + "count";
    }

    /// Returns the key that collects all appended marks and is never deleted ([Marks]).
    String marks() {
        return prefix + "marks";
    }

    Stream<String> keys() {
        return Stream.of(text(), count(), marks());
    }
}
