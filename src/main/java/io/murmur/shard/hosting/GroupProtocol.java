package io.murmur.shard.hosting;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.GroupCaller;
import io.murmur.consensus.group.caller.Requester;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.shard.context.ShardSettings;
import io.murmur.storage.rows.StoredRows;
import java.util.List;

/// A consensus protocol that the shard can run, such as Raft or Paxos.
///
/// The shard provides the thread, the network, the log, the rows and the path from clients to a replica. The protocol
/// provides the replicas and the format of their messages. The methods are called on the shard's thread, unless their
/// comments say otherwise.
public interface GroupProtocol {

    /// The *kind* of Raft. A kind is the number that tags the log records and messages of a protocol. Raft's log
    /// records are stored without it, because their format is older. See [LogRecords].
    int RAFT = 0;

    /// The lowest kind that any other protocol may use. The highest is 254.
    int KIND_MIN = 128;

    /// Returns the number that tags the log records and messages of this protocol. The number is stored on disk, so
    /// it must never change. May be called from any thread.
    int kind();

    /// Returns the value of the setting `protocol` that selects this protocol. It is used in log messages.
    String name();

    /// Returns whether this protocol runs the given group. May be called from any thread.
    boolean runs(GroupId group);

    /// Returns the checkpoint of an empty replica. May be called from any thread.
    ///
    /// @param isVoter whether the replica may vote at once. This is true if the group is as new as the replica,
    ///     because the replica then cannot have forgotten anything
    StoredRows.State blankCheckpoint(boolean isVoter);

    /// Restores a replica from its checkpoint. May be called from any thread.
    StoredGroup restore(BytesReader checkpoint, ShardSettings settings);

    /// Creates the object that sends the commands of this node's clients to the replicas of a group.
    default Requester createRequester(Caller self, List<NodeId> voters, CallerSettings settings) {
        return new GroupCaller(self, voters, settings);
    }

    /// Encodes a message that one replica sends to another.
    void write(Message message, BytesWriter out);

    /// Decodes a message that [#write] has encoded.
    ///
    /// @throws MalformedBytes if the message is damaged or of an unknown type
    Message read(BytesReader in);

    /// Publishes metrics and logs events. The shard calls it about once a second.
    ///
    /// @param hosted the replicas of all protocols on this node
    void report(List<HostedGroup> hosted);

    /// Logs the remaining events when the shard closes.
    void close();

    /// Returns the size of a client's key given its row, or a negative number if the row stands for no key. May be
    /// called from any thread.
    default long sizeOf(Key key, Item row) {
        return row.size(key);
    }
}
