package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.stream.IntStream;

/// Allows `FLUSHDB` and `FLUSHALL` in a script or transaction, where they can delete the keys of only one namespace.
///
/// A leader cannot see other namespaces, so it first rejects such a flush and changes nothing. The client's node then
/// looks for keys in the other namespaces. If there are none, the node resends the commands, preceded by [#COMMAND].
/// Clients cannot send that command.
///
/// A set of databases is represented as a bit mask.
public final class FlushPermit {

    public static final String COMMAND = "KV.FLUSHABLE";

    private static final String CODE = "CROSSSLOT";
    private static final String REFUSED =
            "other namespaces may have keys, so nothing was done; send the flush by itself. Databases: ";

    private FlushPermit() {}

    /// Builds the command that permits a flush of these databases for the rest of its transaction.
    public static Request of(int databases) {
        return Request.of(COMMAND, Integer.toString(databases));
    }

    /// Executes [#COMMAND].
    public static Reply grant(Invocation call) {
        call.keys().permitFlush((int) call.request().number(1));
        return Replies.OK;
    }

    /// Checks that a flush of these databases is permitted.
    ///
    /// @throws Aborted if it is not
    public static void require(Workspace keys, int databases) {
        if (keys.environment().hasOtherNamespaces() && !keys.mayFlush(databases)) {
            throw new Aborted(CODE, REFUSED + nameOf(databases));
        }
    }

    private static String nameOf(int databases) {
        return databases == Key.ALL_DATABASES ? "all" : Integer.toString(Integer.numberOfTrailingZeros(databases));
    }

    /// Returns the databases for which a leader has rejected a flush because it had no permit. Returns 0 for any
    /// other reply.
    public static int deniedDatabases(Reply reply) {
        if (!(reply instanceof Reply.Failure(var code, var message)) || !code.equals(CODE)) {
            return 0;
        }
        // The mask appears only as text in the message, so try each mask that a flush can have.
        return IntStream.concat(
                        IntStream.of(Key.ALL_DATABASES),
                        IntStream.range(0, Key.DATABASES).map(database -> 1 << database))
                .filter(databases -> message.equals(REFUSED + nameOf(databases)))
                .findFirst()
                .orElse(0);
    }
}
