package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// Builds one reply to a `ShowKeys` request. Rows change while they are read, so the head of a large collection is
/// read after its rows. No row in the reply is then newer than its head.
final class KeysAnswer {
    private final Holdings holdings;
    private final SyncRequest.ShowKeys request;
    private final List<StoredObject> objects = new ArrayList<>();
    private final List<KeyedObject> heads = new ArrayList<>();
    private long bytes;
    private boolean isUnreadable;
    private boolean hasLostRows;

    KeysAnswer(Holdings holdings, SyncRequest.ShowKeys request) {
        this.holdings = holdings;
        this.request = request;
    }

    /// @param clock the replica's state before the objects are read
    SyncReply build(ReplicaClock clock) {
        List<Key> keys = request.keys();
        boolean hasRows = false;
        for (int i = 0; i < keys.size() && (i == 0 || bytes < request.bytesMax()); i++) {
            Key owner = keys.get(i).owner();
            objects.add(read(keys.get(i)));
            hasRows |= keys.get(i).isElementRow();
            boolean isLastOfOwner = i + 1 == keys.size()
                    || bytes >= request.bytesMax()
                    || !keys.get(i + 1).owner().equals(owner);
            if (hasRows && isLastOfOwner) {
                heads.add(new KeyedObject(request.partition(), owner, read(owner)));
                hasRows = false;
            }
        }
        return isUnreadable
                ? new SyncReply.Declined(request.correlation(), Refusal.ROTTEN)
                : new SyncReply.KeysShown(request.correlation(), objects, heads, hasLostRows, clock);
    }

    private StoredObject read(Key key) {
        StoredObject object = holdings.object(request.partition(), key);
        if (object != null && !object.isKnown() && holdings.digest(request.partition(), key) != 0) {
            // The key may have been created between the two reads.
            object = holdings.object(request.partition(), key);
            hasLostRows |= object != null && !object.isKnown();
        }
        if (object == null) {
            isUnreadable = true;
            return StoredObject.ABSENT;
        }
        bytes += object.encodedBytes();
        return object;
    }
}
