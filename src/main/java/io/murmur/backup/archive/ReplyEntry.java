package io.murmur.backup.archive;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.SlotHash;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.List;

/// Replies of `KV.ONCE` in a backup, with the place at which a retry will look for them.
///
/// A `paxos` namespace keeps the replies with their key. A Raft group does not record the key of a reply, so only its
/// range of slots is known.
///
/// @param key the client's key in `paxos`, or the hidden key of the single reply in `raft`
/// @param slots the number of slots from `firstSlot` on, one of which is that of the client's key
public record ReplyEntry(Key key, int firstSlot, int slots, List<StoredReply> replies) {

    public ReplyEntry {
        replies = List.copyOf(replies);
    }

    /// Decodes what [#toEntry] has encoded.
    ///
    /// @throws MalformedBytes if the entry is damaged
    public static ReplyEntry fromEntry(DumpedKey entry) {
        BytesReader in = new BytesReader(entry.payload().bytes());
        return new ReplyEntry(
                entry.key(),
                in.count(SlotHash.SLOTS - 1),
                in.count(SlotHash.SLOTS),
                StoredReply.decode(in.raw(in.remaining())));
    }

    public DumpedKey toEntry() {
        return new DumpedKey(
                key,
                replies.stream().mapToLong(StoredReply::expiresAt).max().orElse(0),
                Value.ofOwned(new BytesWriter(64)
                        .varint(firstSlot)
                        .varint(slots)
                        .raw(StoredReply.encode(replies))
                        .toByteArray()));
    }

    public boolean knowsKey() {
        return !HiddenKeys.isHidden(key);
    }
}
