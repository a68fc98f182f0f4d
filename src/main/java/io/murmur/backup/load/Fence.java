package io.murmur.backup.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.util.List;

/// The highest fencing token that a key has seen. A key can have a fence without having a value.
///
/// Archives and the [KeyLoader] represent a fence as a [DumpedKey] whose payload is the token.
public record Fence(Key key, long token) {

    /// Decodes a fence that [#toEntry] has encoded.
    public static Fence fromEntry(DumpedKey entry) {
        return new Fence(entry.key(), new BytesReader(entry.payload().bytes()).varint());
    }

    public DumpedKey toEntry() {
        return new DumpedKey(
                key,
                DumpedKey.NEVER,
                Value.ofOwned(new BytesWriter(Long.BYTES).varint(token).toByteArray()));
    }

    /// Raises the fences in the cluster to the given tokens. For each key, it sends the harmless read `TYPE` with
    /// the token attached. That raises a lower fence, and never lowers a fence.
    static void raise(List<DumpedKey> entries, TargetSession session, LoadCounter counter)
            throws CommandFailed, InterruptedException {
        List<TargetSession.Result> results = session.sendAll(entries.stream()
                .map(Fence::fromEntry)
                .map(fence -> new TargetCommand(
                        fence.key.database(), Resp.request("KV.FENCE", fence.token, "TYPE", fence.key.name())))
                .toList());
        for (int i = 0; i < entries.size(); i++) {
            if (!(results.get(i).reply() instanceof Reply.Failure failure)) {
                counter.loaded(entries.get(i), true);
            } else if (failure.code().equals("FENCED")) {
                // The cluster already has a higher fence for this key.
                counter.existed(entries.get(i), ExistingKeys.State.OTHER_VALUE);
            } else {
                counter.refused(entries.get(i), failure.text());
            }
        }
    }
}
