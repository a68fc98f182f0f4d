package io.murmur.backup.changes;

import io.murmur.engine.feed.FeedStatus;
import io.murmur.machine.Value;
import io.murmur.tool.CommandFailed;
import java.util.List;

/// The change feeds of a running cluster.
public interface FeedSource {

    /// Returns the streams of a namespace. There are none if it has no feed, or does not exist.
    List<FeedStatus> streamsOf(String namespace) throws CommandFailed, InterruptedException;

    /// Returns some of the entries after a position, in the form of `XREAD PACKED`. The result is empty if the stream
    /// does not have that position.
    Value entriesAfter(String stream, String position) throws CommandFailed, InterruptedException;
}
