package io.murmur.server.redis.sentinel;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.Reply;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Restricts the commands of the sentinel port to those that a client needs to find the master.
public final class SentinelPort {

    private static final Pattern SERVED = Pattern.compile("AUTH|HELLO|RESET|QUIT|PING|ECHO|INFO|ROLE|P?(UN)?SUBSCRIBE"
            + "|(SENTINEL|COMMAND)( .*)?|CLIENT (ID|INFO|LIST|GETNAME|SETNAME|SETINFO)|ACL WHOAMI");

    private SentinelPort() {}

    /// Returns the error for a command, or null if the sentinel port serves it. The error begins like that of Redis
    /// Sentinel, because clients match on that text.
    public static @Nullable Reply refusalOf(CommandFacts facts) {
        return SERVED.matcher(facts.name()).matches()
                ? null
                : Reply.error("unknown command '" + facts.displayName()
                        + "' on the sentinel port; send it to the plain port (murmur.ports.single)");
    }
}
