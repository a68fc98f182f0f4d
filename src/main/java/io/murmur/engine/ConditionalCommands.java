package io.murmur.engine;

import io.murmur.engine.stream.StreamCommands;
import io.murmur.engine.text.TextCommands;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;

/// Recognizes the commands and options of Redis 8 and Valkey that need feature level 14. They are refused until all
/// members have that level. Otherwise their result would depend on the version of the current leader, which might
/// execute the rest of a transaction without them.
public final class ConditionalCommands {

    public static final Reply UPGRADE_REQUIRED = new Reply.Failure(
            "NOTSUPPORTED",
            "not all members of the cluster run a version with this command or option of Redis 8 or Valkey; not"
                    + " executed. Upgrade all of them first");

    private static final List<String> NAMES = List.of("DELEX", "DELIFEQ", "DIGEST", "MSETEX", "XDELEX", "XACKDEL");

    private ConditionalCommands() {}

    /// Returns whether a request is one of these commands, or has one of these options.
    public static boolean includes(Request request) {
        if (request.is(0, "SET")) {
            return TextCommands.hasValueCondition(request);
        } else if (request.is(0, "XADD") || request.is(0, "XTRIM")) {
            return StreamCommands.hasReferenceRule(request);
        }
        return NAMES.stream().anyMatch(name -> request.is(0, name));
    }
}
