package io.murmur.engine.keyspace;

/// What a command needs to know of the connection that sent it.
///
/// @param database in which its keys are
/// @param isResp3 some answers have another shape in RESP3
/// @param userRules what the user may do, as `ACL LIST` shows it, for commands that choose keys by themselves; empty
///     if there is nothing to check
public record Client(int database, boolean isResp3, String userName, String userRules) {
    /// One that speaks RESP2 and may do everything.
    public static Client in(int database) {
        return new Client(database, false, "", "");
    }
}
