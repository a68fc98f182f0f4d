package io.murmur.backup.archive;

import io.murmur.bytes.MalformedBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Names, writes and reads the [FeedSegment]s of an [Archive]. Thread-safe.
public final class FeedFiles {

    static final String PREFIX = "changes/";

    private static final Pattern NAME = Pattern.compile(PREFIX
            + "(?<cluster>[^/]+)/(?<series>[0-9a-f]{16})/(?<since>[0-9]{1,18})-(?<read>[0-9]{1,18})"
            + "-(?<from>[0-9a-f]{16})-(?<to>[0-9a-f]{16})(?<flush>-flush)?-(?<complete>[0-9]{1,18})");

    private final SealedFiles files;

    FeedFiles(SealedFiles files) {
        this.files = files;
    }

    /// Returns all segments, in any order.
    public List<FeedSegment> list() throws IOException {
        List<FeedSegment> segments = new ArrayList<>();
        files.store()
                .list(
                        PREFIX,
                        file -> Optional.ofNullable(parse(file.name(), file.bytes()))
                                .ifPresent(segments::add));
        return segments;
    }

    /// Returns null if the file is not a segment.
    @Nullable
    FeedSegment parse(String file, long bytes) {
        Matcher name = NAME.matcher(file);
        return !name.matches()
                ? Chains.parse(this, file, bytes)
                : new FeedSegment(
                        this,
                        file,
                        bytes,
                        name.group("cluster"),
                        name.group("series"),
                        name.group("flush") == null ? FeedSegment.Kind.PLAIN : FeedSegment.Kind.FLUSH,
                        name.group("from"),
                        name.group("to"),
                        Long.parseLong(name.group("since")),
                        Long.parseLong(name.group("read")),
                        Long.parseLong(name.group("complete")));
    }

    /// Returns the directory of a namespace's segments. It is a hash, so that an encrypted target hides the name.
    String seriesOf(String namespace) {
        return SealedFiles.shortHashOf(namespace, files.key());
    }

    /// Writes the pages that lead from one place in the feed of a namespace to another.
    public FeedSegment write(
            String clusterId, String namespace, FeedEnd from, FeedEnd to, long completeMillis, List<FeedPage> pages)
            throws IOException {
        String flush = pages.stream().anyMatch(FeedPage::hasFlush) ? "-flush" : "";
        String file = PREFIX + clusterId + "/" + seriesOf(namespace) + "/" + from.readMillis() + "-" + to.readMillis()
                + "-" + from.digest() + "-" + to.digest() + flush + "-" + completeMillis;
        return Objects.requireNonNull(parse(file, files.write(file, FeedPage.encode(pages))), file);
    }

    /// Returns the stored bytes, or null if the file is missing.
    byte @Nullable [] download(FeedSegment segment) throws IOException {
        return files.store().read(segment.file());
    }

    List<FeedPage> decode(FeedSegment segment, byte @Nullable [] stored) throws IOException {
        boolean isOfChain = segment.kind() == FeedSegment.Kind.CHAIN;
        // The name in a chain does not show whether the file had changes. If it had, the next file shows the gap.
        if (stored == null && (segment.isEmpty() || isOfChain)) {
            return List.of();
        }
        try {
            return FeedPage.decode(files.unseal(segment.file(), stored), isOfChain);
        } catch (MalformedBytes | IllegalArgumentException malformed) {
            throw damaged(segment, "is not a part of a change feed: " + malformed.getMessage());
        }
    }

    DamagedFile damaged(FeedSegment segment, String problem) {
        return files.damaged(segment.file(), problem);
    }

    public void delete(FeedSegment segment) throws IOException {
        files.store().delete(segment.file());
    }
}
