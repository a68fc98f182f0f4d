package io.murmur.storage;

import io.murmur.bytes.MalformedBytes;
import io.murmur.storage.failure.FileErrors;
import io.murmur.storage.failure.ProblemLogLimiter;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file with state that is useful to the node but not essential. The file is always replaced as a whole. If it
/// cannot be read or written, the node logs the error and continues. Thread-safe.
public final class StateFile<T> {

    private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);

    private final DurableFile file;
    private final Codec<T> codec;
    private final ProblemLogLimiter failureLogLimiter = new ProblemLogLimiter();
    private final AtomicReference<@Nullable T> pending = new AtomicReference<>();

    /// The encoding of the state.
    ///
    /// @param defaultState the state to use if the file is missing or unreadable
    /// @param lossDescription the consequence of an unreadable file. It completes the log message "... cannot be
    ///     read, so ..."
    public record Codec<T>(
            T defaultState, Function<T, byte[]> encode, Function<byte[], T> decode, String lossDescription) {}

    public StateFile(DurableFile file, Codec<T> codec) {
        this.file = file;
        this.codec = codec;
    }

    /// Returns the last stored state, or the default state if the file is missing or unreadable.
    public synchronized T read() {
        try {
            byte[] stored = file.read();
            return stored == null ? codec.defaultState() : codec.decode().apply(stored);
        } catch (IOException | MalformedBytes unreadable) {
            LOG.warn("{} cannot be read, so {}: {}", file.path(), codec.lossDescription(), unreadable.getMessage());
            return codec.defaultState();
        }
    }

    /// Stores `value` asynchronously. If several calls follow each other quickly, only the last value is written.
    public void storeAsync(T value) {
        storeAsync(value, () -> {});
    }

    /// Stores `value` asynchronously, and runs `onDone` after the write has succeeded or its failure has been logged.
    public void storeAsync(T value, Runnable onDone) {
        pending.set(value);
        Thread.ofVirtual().name("murmur-keeps-" + file.path().getFileName()).start(() -> {
            writePending();
            onDone.run();
        });
    }

    private synchronized void writePending() {
        T value = pending.getAndSet(null);
        // Another thread has already written the newest value.
        if (value == null) {
            return;
        }
        String failure = null;
        try {
            file.write(codec.encode().apply(value));
        } catch (IOException failed) {
            failure = FileErrors.describe(failed);
        }
        // Limit the log messages: some files are written every few seconds, and a disk can stay full for a long time.
        switch (failureLogLimiter.update(failure != null, System.nanoTime())) {
            case NONE -> {}
            case BEGAN, LASTS -> LOG.warn("{} cannot be written, and is tried again: {}", file.path(), failure);
            case ENDED -> LOG.info("{} can be written again", file.path());
        }
    }
}
