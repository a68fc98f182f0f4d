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

    private static final String ERROR_CODE = "CROSSSLOT";
    private static final String REFUSAL_PREFIX =
            "other namespaces may have keys, so nothing was done; send the flush by itself. Databases: ";

    private FlushPermit() {}

    /// Builds the command that permits a flush of these databases for the rest of its transaction.
    public static Request of(int databaseMask) {
        return Request.of(COMMAND, Integer.toString(databaseMask));
    }

    /// Executes [#COMMAND].
    public static Reply grant(Invocation call) {
        call.workspace().permitFlush((int) call.request().number(1));
        return Replies.OK;
    }

    /// Checks that a flush of these databases is permitted.
    ///
    /// @throws Aborted if it is not
    public static void require(Workspace workspace, int databaseMask) {
        if (workspace.environment().hasOtherNamespaces() && !workspace.mayFlush(databaseMask)) {
            throw new Aborted(ERROR_CODE, REFUSAL_PREFIX + describeDatabases(databaseMask));
        }
    }

    private static String describeDatabases(int databaseMask) {
        return databaseMask == Key.ALL_DATABASES
                ? "all"
                : Integer.toString(Integer.numberOfTrailingZeros(databaseMask));
    }

    /// Returns the databases for which a leader has rejected a flush because it had no permit. Returns 0 for any
    /// other reply.
    public static int deniedDatabases(Reply reply) {
        if (!(reply instanceof Reply.Failure(var code, var message)) || !code.equals(ERROR_CODE)) {
            return 0;
        }
        // The mask appears only as text in the message, so try each mask that a flush can have.
        return IntStream.concat(
                        IntStream.of(Key.ALL_DATABASES),
                        IntStream.range(0, Key.DATABASES).map(database -> 1 << database))
                .filter(databaseMask -> message.equals(REFUSAL_PREFIX + describeDatabases(databaseMask)))
                .findFirst()
                .orElse(0);
    }
}
