package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.local.ReadSession;
import io.murmur.consensus.group.message.GroupId;
import java.util.TreeMap;

/// The log indexes of one local session. The shard updates them, and the session's connection turns them into a
/// token. Thread-safe.
public final class SessionIndexes implements ReadSession {
    /// The most groups that a token lists. The indexes of further groups become unknown.
    private static final int LISTED_GROUPS_MAX = 4_096;

    private final TreeMap<GroupId, Long> indexes = new TreeMap<>();

    /// The number of open requests of each group that has any.
    private final TreeMap<GroupId, Integer> openRequests = new TreeMap<>();

    /// Whether the index of a group that is not in `indexes` is unknown, rather than 0.
    private boolean areOthersUnknown;

    /// Makes the indexes of all groups unknown, so that the next read of each group goes to the leader.
    public synchronized void requireLeaders() {
        indexes.clear();
        areOthersUnknown = true;
    }

    /// Makes the indexes of the groups that this session has not used unknown.
    public synchronized void requireLeadersOfOtherGroups() {
        areOthersUnknown = true;
    }

    @Override
    public synchronized long indexOf(GroupId group) {
        return indexes.getOrDefault(group, areOthersUnknown ? UNKNOWN : 0);
    }

    @Override
    public synchronized void observe(GroupId group, long index) {
        if (index > indexOf(group)) {
            indexes.put(group, index);
        }
    }

    @Override
    public synchronized void forget(GroupId group) {
        indexes.put(group, 0L);
    }

    @Override
    public synchronized void open(GroupId group) {
        openRequests.merge(group, 1, Integer::sum);
    }

    @Override
    public synchronized void close(GroupId group) {
        openRequests.computeIfPresent(group, (_, count) -> count == 1 ? null : count - 1);
    }

    @Override
    public synchronized boolean hasOpenRequest(GroupId group) {
        return openRequests.containsKey(group);
    }

    /// Writes the indexes for a token. A group with an open request gets an unknown index.
    public synchronized void writeTo(BytesWriter out) {
        TreeMap<GroupId, Long> listed = new TreeMap<>(indexes);
        openRequests.keySet().forEach(group -> listed.put(group, UNKNOWN));
        out.u8(areOthersUnknown || listed.size() > LISTED_GROUPS_MAX ? 1 : 0);
        while (listed.size() > LISTED_GROUPS_MAX) {
            listed.pollFirstEntry();
        }
        out.varint(listed.size());
        listed.forEach((group, index) -> out.varint(group.number()).varint(index == UNKNOWN ? 0 : index + 1));
    }

    /// Reads what [#writeTo] has written.
    ///
    /// @throws MalformedBytes if the bytes are invalid
    public static SessionIndexes readFrom(BytesReader in) {
        SessionIndexes session = new SessionIndexes();
        if (in.u8() != 0) {
            session.requireLeaders();
        }
        for (int remaining = in.count(LISTED_GROUPS_MAX); remaining > 0; remaining--) {
            GroupId group = GroupId.readFrom(in);
            long encoded = in.varint();
            session.forget(group);
            session.observe(group, encoded <= 0 ? UNKNOWN : encoded - 1);
        }
        return session;
    }
}
