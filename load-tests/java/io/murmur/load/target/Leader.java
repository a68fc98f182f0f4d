package io.murmur.load.target;

import io.murmur.resp.Reply;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// Finds the preferred leader of the default namespace, which is the node that leads whenever it can.
public final class Leader {

    private Leader() {}

    private static final int SLOTS = 16_384;
    private static final int TIMEOUT_MILLIS = 6_000;

    /// Returns the leader of the first slot. In a namespace with a single Raft group, this node leads all keys.
    public static int of(Fleet fleet) throws IOException {
        return ofSlots(fleet)[0];
    }

    /// Returns the leader of each slot.
    public static int[] ofSlots(Fleet fleet) throws IOException {
        Reply slots;
        try (RespClient client = new RespClient(fleet.address(0), TIMEOUT_MILLIS)) {
            client.send("CLUSTER", "SLOTS");
            slots = client.answer();
        }
        if (!(slots instanceof Reply.Array(var ranges))) {
            throw new IOException("CLUSTER SLOTS was answered with " + slots);
        }
        int[] leaders = new int[SLOTS];
        for (Reply one : ranges) {
            // A slot range consists of its start, its end, and its nodes. The first node is the leader.
            if (one instanceof Reply.Array(var range) && range.get(2) instanceof Reply.Array(var node)) {
                Arrays.fill(leaders, numberOf(range.get(0)), numberOf(range.get(1)) + 1, placeOf(node, fleet));
            }
        }
        return leaders;
    }

    private static int numberOf(Reply reply) {
        return Math.toIntExact(((Reply.Int) reply).value());
    }

    private static int placeOf(List<Reply> node, Fleet fleet) throws IOException {
        for (int i = 0; i < fleet.size(); i++) {
            boolean hasHost =
                    fleet.address(i).getHostString().equals(node.get(0).toString());
            if (hasHost && fleet.address(i).getPort() == numberOf(node.get(1))) {
                return i;
            }
        }
        throw new IOException("CLUSTER SLOTS names another node: " + node);
    }
}
