package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.Caller;
import io.murmur.consensus.group.CallerSettings;
import io.murmur.consensus.group.GroupCaller;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.Requester;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.storage.rows.StoredRows;
import java.util.List;

/// A consensus protocol as a shard runs it. The shard provides the thread, the network, the log, the rows and the way
/// from clients to a replica; the protocol provides the replicas. For the thread of the shard, unless stated otherwise.
public interface GroupProtocol {

    /// The kind of Raft. Its log records are older than kinds, see [LogRecords].
    int RAFT = 0;

    /// The least kind of any other protocol. The greatest is 254.
    int KIND_MIN = 128;

    /// Marks the log records and messages of this protocol. It is stored, so it must never change. On any thread.
    int kind();

    /// Its name in the setting `protocol`, for log lines.
    String word();

    /// Whether this protocol runs a group. On any thread.
    boolean runs(GroupId group);

    /// The checkpoint of a replica without rows. On any thread.
    ///
    /// @param isVoter whether the group is as new as the replica, which therefore has forgotten nothing
    StoredRows.State blank(boolean isVoter);

    /// Reads a checkpoint. On any thread.
    StoredGroup restore(BytesReader checkpoint, ShardSettings settings);

    /// Creates the way from the clients of this node to the replicas of a group.
    default Requester requester(Caller self, List<NodeId> voters, CallerSettings settings) {
        return new GroupCaller(self, voters, settings);
    }

    /// Writes a message that one replica sends to another.
    void write(Message message, BytesWriter out);

    /// Reads such a message.
    ///
    /// @throws MalformedBytes if it is damaged or unknown
    Message read(BytesReader in);

    /// Publishes metrics and logs events. Called about once a second.
    ///
    /// @param hosted the replicas of all protocols on this node
    void report(List<HostedGroup> hosted);

    /// Logs the events that are left when the shard closes.
    void close();
}
