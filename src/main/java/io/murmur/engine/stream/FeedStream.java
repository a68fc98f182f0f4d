package io.murmur.engine.stream;

import io.murmur.bytes.BytesWriter;
import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;

/// A mutable view of the stream of a change feed ([HiddenKeys#FEED]).
///
/// The second number of an entry's id counts the bytes of the feed up to that entry. The size of any range is thus the
/// difference of two ids, and trimming reads none of the entries that it removes. The stream's greatest deleted id is
/// the position before its oldest entry.
///
/// Trimming by size gives readers time to fetch a burst:
///
/// | entries | are trimmed above |
/// |---|---|
/// | older than [#RECENT_MILLIS] | the group's share of the limit |
/// | recent | the whole limit |
/// | recent, and one recent change takes over half of the limit | no size |
public final class FeedStream {

    /// How long an entry is recent. A continuous backup reads every few seconds, but may have to restart.
    public static final long RECENT_MILLIS = 60_000;

    /// Trimming removes this fraction more than it must, so that it is rare.
    private static final int SLACK_DIVISOR = 16;

    /// The most that it removes in advance. The pages of that many bytes can be freed at once.
    private static final long SLACK_BYTES_MAX = 8 << 20;

    /// The number of changed rows from which trimmed pages are left to expiry. That is slower, because a `SET` must
    /// read the row that it replaces while any row of its group is due to expire.
    private static final int FREED_ROWS_MAX = 2_000;

    private final Workspace workspace;
    private final StoredStream stream;
    private final List<Element> appended = new ArrayList<>();
    private boolean isTrimmed;

    public FeedStream(Workspace workspace) {
        this.workspace = workspace;
        this.stream = new StoredStream(workspace, Elements.of(workspace, HiddenKeys.FEED, CollectionType.STREAM));
    }

    /// Starts the feed anew, without entries, so that no earlier position is valid. The consumer groups stay, and get
    /// `TRIMMED`. If they were gone, their programs would create them again and never learn of the gap.
    public static FeedStream restart(Workspace workspace) {
        if (!workspace.has(HiddenKeys.FEED) && workspace.has(HiddenKeys.STOPPED_FEED)) {
            workspace.move(HiddenKeys.STOPPED_FEED, HiddenKeys.FEED);
        }
        FeedStream feed = new FeedStream(workspace);
        feed.stream.removeOldest(feed.stream.entries.size());
        feed.stream.lastId = new EntryId(Math.max(feed.stream.lastId.millis() + 1, workspace.wallMillis()), 0);
        feed.stream.deletedIdMax = feed.stream.lastId;
        return feed;
    }

    /// Deletes the entries of a feed that was switched off, and keeps the rest for [#restart].
    public static void stop(Workspace workspace) {
        restart(workspace).save();
        workspace.move(HiddenKeys.FEED, HiddenKeys.STOPPED_FEED);
    }

    /// Returns the position before the oldest entry.
    public String firstPosition() {
        return stream.deletedIdMax.text();
    }

    /// Returns the position after the newest entry.
    public String lastPosition() {
        return stream.lastId.text();
    }

    /// Appends an entry. [#endAppending] must follow before the stream is trimmed or saved.
    public void append(long wallMillis, FeedEntry entry) {
        // A deletion by a flush counts as one byte. Otherwise a flush could trim the history needed to undo it.
        long bytes = entry.effect().cause() == Cause.FLUSHED
                ? 1
                : FeedEntry.OVERHEAD_BYTES + entry.effect().bytes();
        EntryId id = new EntryId(Math.max(wallMillis, stream.lastId.millis()), stream.lastId.sequence() + bytes);
        stream.lastId = id;
        stream.entriesAdded++;
        appended.add(stream.entries.elementOf(id.bytes(), entry.toStored()));
    }

    /// Stores the appended entries, all at once.
    public void endAppending() {
        stream.elements.addRun(appended);
        appended.clear();
    }

    /// Returns the size of all entries.
    public long bytes() {
        return stream.lastId.sequence() - stream.deletedIdMax.sequence();
    }

    /// Records that the entries of one command or transaction have been appended, and have this size.
    public void endChange(FeedSettings settings, long bytes) {
        if (bytes > settings.bytesMax() / 2) {
            workspace.write(
                    HiddenKeys.LARGE_CHANGE, Item.text(new byte[0]).withExpiry(workspace.wallMillis() + RECENT_MILLIS));
        }
    }

    /// Removes the entries that are too old, or exceed the size.
    ///
    /// @param checksAge whether to apply the rules that depend on the age of entries
    public void trim(FeedSettings settings, long wallMillis, boolean checksAge) {
        long count = 0;
        if (checksAge) {
            count = Math.max(
                    countBefore(wallMillis - settings.retentionMillis()),
                    Math.min(countBefore(wallMillis - RECENT_MILLIS), countAbove(settings.shareBytes())));
        }
        if (bytes() > settings.bytesMax() && !workspace.has(HiddenKeys.LARGE_CHANGE)) {
            count = Math.max(count, countAbove(settings.bytesMax()));
        }
        if (count > 0) {
            stream.deletedIdMax = idAt(count - 1);
            stream.removeOldest(count);
            isTrimmed = true;
        }
    }

    /// Returns whether entries will be trimmed for the group's share once they are no longer recent.
    public boolean hasSurplus(FeedSettings settings) {
        return countAbove(settings.shareBytes()) > 0;
    }

    private long countBefore(long millis) {
        return stream.entries.rankOf(new EntryId(Math.max(0, millis), 0));
    }

    /// Returns the number of entries to remove for a size limit.
    private long countAbove(long limit) {
        long slack = Math.min(limit / SLACK_DIVISOR, SLACK_BYTES_MAX);
        return bytes() > limit ? countUpTo(stream.lastId.sequence() - limit + slack) : 0;
    }

    /// Returns the number of entries that end at or before a byte of the feed. The newest one never counts.
    private long countUpTo(long offset) {
        long low = 0;
        long high = stream.entries.size() - 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (idAt(middle).sequence() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private EntryId idAt(long rank) {
        List<EntryId> found = new ArrayList<>(1);
        stream.entries.visit(new Ranks(rank, rank + 1), (_, entry) -> found.add(EntryId.of(entry)));
        return found.getFirst();
    }

    /// Returns the time of the oldest entry, or [Item#NEVER] if there is none.
    public long oldestMillis() {
        return stream.entries.size() == 0 ? Item.NEVER : idAt(0).millis();
    }

    public void save() {
        stream.save();
        if (isTrimmed) {
            Pages.collectOwnGarbage(workspace, FREED_ROWS_MAX);
        }
    }

    /// Returns the reply of `XREAD PACKED`: one string with the id and the [stored form][FeedEntry#toStored] of each
    /// entry. A backup copies entries in that form. Their fields would cost the leader and the backup several times
    /// as much.
    static Reply pack(List<Element> entries) {
        BytesWriter out = new BytesWriter(entries.size() * FeedEntry.OVERHEAD_BYTES);
        entries.forEach(entry -> out.raw(EntryId.of(entry).bytes()).bytes(entry.value()));
        return Reply.bulk(out.toByteArray());
    }

    static boolean isFeed(StoredStream stream) {
        return stream.elements.key().equals(HiddenKeys.FEED) && stream.exists();
    }
}
