package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Client;
import io.murmur.resp.Request;
import java.util.List;

/// A request of a client to a group.
///
/// @param id identifies its reply
/// @param connection on which it came
/// @param mayBlock whether its client waits if the command finds nothing, see [BlockedCalls]
public record GroupRequest(long id, long connection, Client client, boolean mayBlock, GroupOperation operation) {

    /// One that does not block, of a client that may do everything.
    public GroupRequest(long id, long connection, int database, GroupOperation operation) {
        this(id, connection, Client.in(database), false, operation);
    }

    /// See [GroupOperation#commands].
    public List<Request> commands() {
        return operation.commands();
    }

    /// The same request of a client that waits.
    public GroupRequest blocking() {
        return new GroupRequest(id, connection, client, true, operation);
    }

    /// The same request with another operation.
    public GroupRequest with(GroupOperation other) {
        return new GroupRequest(id, connection, client, mayBlock, other);
    }

    /// The same request with another id.
    public GroupRequest numbered(long number) {
        return new GroupRequest(number, connection, client, mayBlock, operation);
    }
}
