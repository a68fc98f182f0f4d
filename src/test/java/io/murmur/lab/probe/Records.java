package io.murmur.lab.probe;

import java.util.List;

/// Creates recorded operations for tests. Times are in milliseconds.
public final class Records {

    private final Item item;

    public Records(Protocol protocol) {
        this.item = new Item(protocol, protocol.isCommitProtocol() ? List.of("a", "b") : List.of("a"));
    }

    public Recorded write(int node, String value, long sent, long end, Recorded.Outcome outcome) {
        String error = outcome == Recorded.Outcome.ACKNOWLEDGED ? "" : "CLUSTERDOWN no majority";
        return new Recorded(node, item, true, List.of(value), sent * 1_000_000, end * 1_000_000, outcome, error, null);
    }

    public Recorded write(String value, long sent, long end) {
        return write(0, value, sent, end, Recorded.Outcome.ACKNOWLEDGED);
    }

    public Recorded read(long sent, String... values) {
        return new Recorded(
                0,
                item,
                false,
                List.of(values),
                sent * 1_000_000,
                (sent + 1) * 1_000_000,
                Recorded.Outcome.ACKNOWLEDGED,
                "",
                null);
    }
}
