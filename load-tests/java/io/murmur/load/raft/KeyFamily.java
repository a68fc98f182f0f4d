package io.murmur.load.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Three keys, which with `raft` may be in one transaction. Families have no key in common, so each has a
/// history of its own.
///
/// @param prefix of its keys, which decides their namespace
record KeyFamily(Protocol protocol, String prefix) {

    /// The default namespace keeps its keys together, so that `CLUSTER SLOTS` names its leader.
    static final String SETTINGS = """
        murmur.namespaces {
          default { protocol = raft }
          spread { protocol = raft, together = off }
          paxos { protocol = paxos }
        }
        """;

    private static final int TOGETHER = 2;
    /// More, since each has a leader of its own.
    private static final int SPREAD = 4;

    /// Their keys have no hash tag, so that each node is the usual proposer of some.
    private static final int PAXOS = 6;

    /// New families for one stage of a drill, in all namespaces.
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

    /// Holds a text that is set, extended and deleted.
    String text() {
        return prefix + "text";
    }

    /// Holds a number that is incremented and deleted.
    String count() {
        return prefix + "count";
    }

    /// Holds the marks of all that was appended to it, and is never deleted ([Marks]).
    String marks() {
        return prefix + "marks";
    }

    Stream<String> keys() {
        return Stream.of(text(), count(), marks());
    }
}
