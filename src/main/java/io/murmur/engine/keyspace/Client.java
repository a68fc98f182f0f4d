package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.stream.IntStream;

/// The state of the client connection that a command depends on.
///
/// @param database the selected database
/// @param isResp3 whether the connection uses RESP3, in which some replies have a different format
/// @param userRules the permissions of the user in the format of `ACL LIST`, or empty if there is nothing to check.
///     Scripts and `SORT` need them, because they choose keys while they run
/// @param writerId the id of a connection that tracks keys with `NOLOOP`, or 0 for any other connection
public record Client(int database, boolean isResp3, String userName, String userRules, long writerId) {

    /// The states of connections that have all permissions and do not use `NOLOOP`, for each database and protocol.
    private static final List<Client> PLAIN = IntStream.range(0, 2 * Key.DATABASES)
            .mapToObj(index -> new Client(index / 2, index % 2 == 1, "", ""))
            .toList();

    /// Creates a client that does not use `NOLOOP`, and is therefore notified of its own writes.
    public Client(int database, boolean isResp3, String userName, String userRules) {
        this(database, isResp3, userName, userRules, 0);
    }

    /// Returns a client that has all permissions. The usual ones are shared, because every command carries one.
    public static Client unrestricted(int database, boolean isResp3, long writerId) {
        return writerId == 0
                ? PLAIN.get(2 * database + (isResp3 ? 1 : 0))
                : new Client(database, isResp3, "", "", writerId);
    }

    /// Creates a client that uses RESP2 and has all permissions.
    public static Client forDatabase(int database) {
        return new Client(database, false, "", "");
    }

    /// Returns the client state for the next command of a transaction or script. Only a successful `SELECT` changes
    /// it.
    public Client afterCommand(Request command, Reply reply) {
        return command.is(0, "SELECT") && !(reply instanceof Reply.Failure)
                ? new Client((int) command.number(1), isResp3, userName, userRules, writerId)
                : this;
    }
}
