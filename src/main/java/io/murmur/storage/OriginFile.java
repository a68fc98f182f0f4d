package io.murmur.storage;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.storage.failure.FileErrors;
import io.murmur.storage.failure.ProblemLogLimiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a data directory from a copy of its files. Thread-safe.
///
/// The file `origin` contains its own [FileBirth], so in a copy the content and the attributes disagree. A copy that
/// overwrites files in place leaves the attributes as they are. The node therefore replaces the file with a new one
/// as its data changes, and old content does not fit that one either.
///
/// The file of a copy is not replaced until [#trust] is called. A restart therefore finds the copy again.
public final class OriginFile implements AutoCloseable {

    /// The name of the file in the data directory.
    public static final String NAME = "origin";

    private static final Logger LOG = LoggerFactory.getLogger(OriginFile.class);
    private static final int FORMAT = 1;

    private final DurableFile file;
    private final ProblemLogLimiter failureLogLimiter = new ProblemLogLimiter();
    private final AtomicLong renewedProgress = new AtomicLong();
    private volatile boolean isCopy;
    private boolean isClosed;

    private OriginFile(DurableFile file, boolean isCopy) {
        this.file = file;
        this.isCopy = isCopy;
    }

    /// Examines a data directory that this process has locked. A directory without the file comes from an earlier
    /// release, and counts as an original.
    ///
    /// @param isTrusted whether the directory counts as an original in any case
    public static OriginFile open(Path directory, boolean isTrusted) {
        DurableFile file = new DurableFile(directory.resolve(NAME));
        OriginFile origin = new OriginFile(file, !isTrusted && !isOriginal(file));
        origin.renew();
        return origin;
    }

    private static boolean isOriginal(DurableFile file) {
        try {
            byte[] stored = file.read();
            return stored == null || decode(stored).matches(FileBirth.reportedFor(file.path()));
        } catch (IOException | MalformedBytes unreadable) {
            LOG.warn(
                    "{} cannot be read, so the data directory counts as a copy: {}",
                    file.path(),
                    unreadable.getMessage());
            return false;
        }
    }

    /// Returns whether the data directory is a copy that may lack writes of the original.
    public boolean isCopy() {
        return isCopy;
    }

    /// Makes a copy the original, because it is known to be current. Does not block.
    public void trust() {
        if (isCopy) {
            isCopy = false;
            Thread.startVirtualThread(this::renew);
        }
    }

    /// Replaces the file if the data has changed since the last call. Does not block.
    ///
    /// @param progress the number of writes that are on disk
    public void renewIfChanged(long progress) {
        if (renewedProgress.getAndSet(progress) != progress) {
            Thread.startVirtualThread(this::renew);
        }
    }

    /// Replaces the file for the last time. Must be called while the data directory is still locked.
    @Override
    public synchronized void close() {
        renew();
        isClosed = true;
    }

    /// A failure leaves the old file, which still matches its attributes.
    private synchronized void renew() {
        if (isCopy || isClosed) {
            return;
        }
        String failure = null;
        try {
            Path next = file.temporaryPath();
            Files.deleteIfExists(next);
            file.write(encode(FileBirth.ofNew(Files.createFile(next))));
            // Some file systems rename a file by copying it.
            if (!isOriginal(file)) {
                file.write(encode(FileBirth.NONE));
            }
        } catch (IOException failed) {
            failure = FileErrors.describe(failed);
        }
        switch (failureLogLimiter.update(failure != null, System.nanoTime())) {
            case NONE -> {}
            case BEGAN, LASTS -> LOG.warn("{} cannot be written, and is tried again: {}", file.path(), failure);
            case ENDED -> LOG.info("{} can be written again", file.path());
        }
    }

    private static byte[] encode(FileBirth birth) {
        return new BytesWriter(17)
                .u8(FORMAT)
                .i64(birth.millis())
                .i64(birth.inode())
                .toByteArray();
    }

    private static FileBirth decode(byte[] stored) {
        BytesReader in = new BytesReader(stored);
        int format = in.u8();
        if (format != FORMAT) {
            throw new MalformedBytes("its format " + format + " is not known to this version");
        }
        return new FileBirth(in.i64(), in.i64());
    }
}
