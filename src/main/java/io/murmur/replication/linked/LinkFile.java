package io.murmur.replication.linked;

import io.murmur.cluster.linked.LinkView;
import io.murmur.machine.Safeguards;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.StateFile;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/// The file in which a node keeps its [LinkView]. Not thread-safe.
public final class LinkFile {

    public static final String NAME = "links";

    private static final StateFile.Codec<byte[]> FORM = new StateFile.Codec<>(
            new LinkView(Safeguards.ALL).encode(),
            bytes -> bytes,
            bytes -> LinkView.decode(bytes, Safeguards.ALL).encode(),
            "the age of a cut starts again, and only the other nodes can notice that a region was rolled back");

    /// The progress of the other regions changes with every write, so it is stored at most this often.
    private static final long PROGRESS_NANOS = 1_000_000_000;

    private final StateFile<byte[]> file;
    private byte[] stored;
    private long storedNanos = System.nanoTime();

    public LinkFile(DataDirectory directory) {
        this.file = new StateFile<>(directory.file(NAME), FORM);
        this.stored = file.read();
    }

    LinkView read() {
        return LinkView.decode(stored, Safeguards.ALL);
    }

    /// Stores the view if it has changed.
    ///
    /// @param waits whether the view must be on disk when this method returns
    void store(LinkView view, boolean waits) {
        if (!waits && System.nanoTime() - storedNanos < PROGRESS_NANOS) {
            return;
        }
        storedNanos = System.nanoTime();
        byte[] encoded = view.encode();
        if (!Arrays.equals(encoded, stored)) {
            stored = encoded;
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            file.storeAsync(encoded, () -> done.complete(true));
            if (waits) {
                done.join();
            }
        }
    }
}
