package io.murmur.consensus.group.local;

import io.murmur.consensus.group.message.GroupId;

/// The state of a local session: for each Raft group, a log index that includes everything that the session has read
/// or written there. Indexes of 0 mean that it has seen nothing.
public interface ReadSession {
    /// The index of a group in which the session may have seen anything. No replica ever reaches it, so the next read
    /// goes to the leader.
    long UNKNOWN = Long.MAX_VALUE;

    /// Returns the index that a replica must have applied to answer a read of this session.
    long indexOf(GroupId group);

    /// Raises the group's index to at least `index`.
    void observe(GroupId group, long index);

    /// Sets the group's index to 0, because an open barrier will replace it.
    void forget(GroupId group);

    /// Records that a request of the session has been sent to the group's leader.
    void open(GroupId group);

    /// Records that such a request has ended.
    void close(GroupId group);

    /// Returns whether a request is between [#open] and [#close].
    boolean hasOpenRequest(GroupId group);
}
