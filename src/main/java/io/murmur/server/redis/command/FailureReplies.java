package io.murmur.server.redis.command;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.resp.Reply;

/// Converts failed operations to error replies, for keys of every protocol. Every error except `UNKNOWN` guarantees
/// that the operation was not executed.
public final class FailureReplies {

    private static final Reply OVERLOADED =
            error("OVERLOADED", "this node has too many requests in flight; not executed, try again shortly");
    private static final Reply TOO_FEW_REPLICAS =
            error("CLUSTERDOWN", "too few replicas of the key are reachable; not executed");
    private static final Reply TRY_AGAIN = error(
            "TRYAGAIN",
            "the replicas did not answer in time, or the partition map just changed; not executed, try again");
    private static final Reply COPYING = error(
            "TRYAGAIN",
            "this region is still copying the data of a linked cluster; not executed, murmur status shows the link");
    private static final Reply UNKNOWN = error(
            "UNKNOWN",
            "the replicas did not confirm the write in time, so it may or may not have been applied; retry it only if"
                    + " it is safe to apply twice, or has an ID");
    private static final Reply TOO_MANY_SIBLINGS =
            error("TOOMANYSIBLINGS", "the key has too many concurrent values; write it with the CONTEXT of a KV.GET");
    private static final Reply DISK_FULL =
            error("DISKFULL", "the disk is too full for writes, but reads still work; not executed");
    private static final Reply CLOCK_AHEAD =
            error("CLOCKAHEAD", "the node's clock differs too much from those of the other nodes; not executed");
    private static final Reply FOREIGN_CONTEXT =
            error("FOREIGNCONTEXT", "the context was not issued by this cluster for this key; not executed");
    private static final Reply CORRUPT =
            error("ROTTEN", "the stored value has a wrong checksum on the node that read it; not executed");
    private static final Reply NO_SUCH_KEY = error("NOSUCHKEY", "the key has no value that could expire");
    private static final Reply NOT_A_NUMBER = Reply.error("value is not an integer or out of range");
    private static final Reply OUT_OF_RANGE = Reply.error("increment or decrement would overflow");
    private static final Reply WRONG_TYPE =
            error("WRONGTYPE", "Operation against a key holding the wrong kind of value");
    private static final Reply TOO_MANY_ELEMENTS = error(
            "TOOMANYELEMENTS",
            "the command would change more than 50000 elements or 24 MiB, a list would exceed"
                    + " murmur.replica.elements-max (10000 by default), or a value would be too large to"
                    + " replicate; nothing was done. Split the command, trim the list, or raise murmur.node.memory");
    private static final Reply PARTLY_WRITTEN = error(
            "UNKNOWN", "some of the keys may have been written and some may not; writing all of them again is safe");
    private static final Reply UNEXPECTED = Reply.error("internal error: the outcome does not fit the operation");

    private FailureReplies() {}

    /// Returns the error reply for a failure.
    public static Reply of(Failure failure) {
        return switch (failure) {
            case OVERLOADED -> OVERLOADED;
            case TOO_FEW_OWNERS -> TOO_FEW_REPLICAS;
            case TRY_AGAIN -> TRY_AGAIN;
            case UNKNOWN -> UNKNOWN;
            case TOO_MANY_SIBLINGS -> TOO_MANY_SIBLINGS;
            case DISK_FULL -> DISK_FULL;
            case CLOCK_AHEAD -> CLOCK_AHEAD;
            case FOREIGN_CONTEXT -> FOREIGN_CONTEXT;
            case ROTTEN -> CORRUPT;
            case NO_SUCH_KEY -> NO_SUCH_KEY;
            case NOT_A_NUMBER -> NOT_A_NUMBER;
            case OUT_OF_RANGE -> OUT_OF_RANGE;
            case WRONG_TYPE -> WRONG_TYPE;
            case TOO_MANY_ELEMENTS -> TOO_MANY_ELEMENTS;
            case COPYING -> COPYING;
        };
    }

    /// Returns the error reply for an outcome that is not the success that the command expected.
    public static Reply of(Outcome outcome) {
        return outcome instanceof Outcome.Failed(var failure) ? of(failure) : UNEXPECTED;
    }

    /// Returns the error reply for a command in which some writes failed and others succeeded.
    public static Reply partlyWritten() {
        return PARTLY_WRITTEN;
    }

    private static Reply error(String code, String message) {
        return new Reply.Failure(code, message);
    }
}
