package io.murmur.engine.keyspace;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// What a command needs to know of the connection that sent it.
///
/// @param database in which its keys are
/// @param isResp3 some answers have another shape in RESP3
/// @param userRules what the user may do, as `ACL LIST` shows it, for commands that choose keys by themselves; empty
///     if there is nothing to check
/// @param writer identifies a connection that tracks keys with `NOLOOP`; 0 for others
public record Client(int database, boolean isResp3, String userName, String userRules, long writer) {

    /// One that is told of its own writes.
    public Client(int database, boolean isResp3, String userName, String userRules) {
        this(database, isResp3, userName, userRules, 0);
    }
    /// One that speaks RESP2 and may do everything.
    public static Client in(int database) {
        return new Client(database, false, "", "");
    }

    /// The client for the next command of a transaction or script: `SELECT` changes it.
    public Client after(Request command, Reply reply) {
        return command.is(0, "SELECT") && !(reply instanceof Reply.Failure)
                ? new Client((int) command.number(1), isResp3, userName, userRules, writer)
                : this;
    }
}
