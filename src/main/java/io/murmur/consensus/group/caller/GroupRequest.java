package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keyspace.Client;
import io.murmur.resp.Request;
import java.util.List;

/// A client's request to a group, as the client's node hands it to a [Requester].
///
/// @param id identifies the request when its reply is delivered
/// @param connection identifies the client's connection. The requests of one connection take effect in order
/// @param mayBlock whether the client waits if the command finds no data, see [BlockedCalls]
public record GroupRequest(long id, long connection, Client client, boolean mayBlock, GroupOperation operation) {

    /// Creates a non-blocking request for a client that has all permissions.
    public GroupRequest(long id, long connection, int database, GroupOperation operation) {
        this(id, connection, Client.forDatabase(database), false, operation);
    }

    /// Returns the commands of the operation, see [GroupOperation#commands].
    public List<Request> commands() {
        return operation.commands();
    }

    /// Returns a copy of this request whose client waits if the command finds no data.
    public GroupRequest asBlocking() {
        return new GroupRequest(id, connection, client, true, operation);
    }

    /// Returns a copy of this request with another operation.
    public GroupRequest withOperation(GroupOperation newOperation) {
        return new GroupRequest(id, connection, client, mayBlock, newOperation);
    }

    /// Returns a copy of this request with another id.
    public GroupRequest withId(long newId) {
        return new GroupRequest(newId, connection, client, mayBlock, operation);
    }
}
