package io.murmur.load.raft;

import io.murmur.load.target.Fleet;
import io.murmur.load.target.RespClient;
import io.murmur.resp.Reply;
import java.io.IOException;

/// Finds the node that leads the default namespace whenever it can.
public final class Leader {

    private Leader() {}

    public static int of(Fleet fleet) throws IOException {
        Reply slots;
        try (RespClient client = new RespClient(fleet.address(0), RecordingClient.TIMEOUT_MILLIS)) {
            client.send("CLUSTER", "SLOTS");
            slots = client.answer();
        }
        // A range of slots is its beginning, its end, and then the nodes, of which the first one leads.
        if (slots instanceof Reply.Listing(var ranges)
                && ranges.getFirst() instanceof Reply.Listing(var range)
                && range.get(2) instanceof Reply.Listing(var node)) {
            for (int i = 0; i < fleet.size(); i++) {
                boolean hasHost =
                        fleet.address(i).getHostString().equals(node.get(0).toString());
                if (hasHost && Reply.number(fleet.address(i).getPort()).equals(node.get(1))) {
                    return i;
                }
            }
        }
        throw new IOException("no node is named by CLUSTER SLOTS: " + slots);
    }
}
