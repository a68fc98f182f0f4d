package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.FeedNames;
import java.util.Arrays;
import java.util.List;

/// Maps the name of a change feed in a client's command to the feed's hidden row. Because the row is hidden,
/// listings, flushes, eviction, size limits and backups all skip it.
final class FeedAccess {

    /// The commands that return entries.
    private static final List<String> READS =
            List.of("xread", "xreadgroup", "xrange", "xrevrange", "xclaim", "xautoclaim");

    private static final List<String> OTHER_COMMANDS =
            List.of("xlen", "xinfo", "xpending", "xack", "xgroup", "type", "exists", "ttl", "pttl", "memory");

    private FeedAccess() {}

    /// Returns the row that a command means by `key`.
    static Key rowOf(Key key, byte[] name, Invocation call) {
        String prefix = FeedNames.prefixIn(name);
        Workspace workspace = call.workspace();
        if (prefix == null) {
            return key;
        }
        FeedSettings feed = workspace.environment().feed();
        if (feed == null) {
            refuseReader(key, prefix, call);
            return key;
        } else if (!FeedNames.prefixOf(feed.namespace()).equals(prefix)) {
            if ("default:".equals(prefix) && call.name().startsWith("xread") && !workspace.has(key)) {
                throw new CommandError(
                        "the change feed of the namespace default has no prefix; KV.CHANGES lists its streams");
            }
            return key;
        } else if (workspace.isAcrossGroups()) {
            throw new Aborted("CROSSSLOT", "read each stream of a change feed by itself; nothing was done");
        }
        boolean exists = workspace.has(HiddenKeys.FEED);
        if (!exists && workspace.has(key)) {
            // This key keeps the feed from starting, so clients must be able to delete it.
            return key;
        } else if (!Arrays.equals(name, Value.of(feed.stream()).bytes())) {
            throw new CommandError(
                    "the change feed has no such stream; KV.CHANGES " + feed.namespace() + " lists its streams");
        } else if (!READS.contains(call.name()) && !OTHER_COMMANDS.contains(call.name())) {
            throw new CommandError(
                    "the key is a change feed, which only stream commands can read, and only Murmur can change");
        } else if (!exists) {
            throw new Aborted(
                    "TRYAGAIN", "the change feed has not started; KV.CHANGES " + feed.namespace() + " shows why");
        }
        return HiddenKeys.FEED;
    }

    /// Tells a reader that the feed is off, unless a client has an ordinary key of that name. Where the feed has
    /// been on, `XGROUP` is refused too. Its option `MKSTREAM` would create such a key, and the group would then
    /// wait forever.
    private static void refuseReader(Key key, String prefix, Invocation call) {
        Workspace workspace = call.workspace();
        boolean isRead = READS.contains(call.name());
        if (!workspace.canHaveFeed() || !(isRead || call.name().equals("xgroup"))) {
            return;
        }
        String namespace = workspace.environment().namespaceOf(key);
        if (FeedNames.prefixOf(namespace).equals(prefix) && !workspace.has(key) && (isRead || hadFeed(workspace))) {
            FeedSettings suspended = workspace.environment().suspendedFeed();
            throw suspended == null
                    ? FeedNames.offError(namespace)
                    : FeedNames.suspendedError(namespace, suspended.retentionMillis());
        }
    }

    private static boolean hadFeed(Workspace workspace) {
        return !workspace.isAcrossGroups()
                && (workspace.has(HiddenKeys.FEED) || workspace.has(HiddenKeys.STOPPED_FEED));
    }
}
