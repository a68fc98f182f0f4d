package io.murmur.shard.context;

/// Chooses the thread on which a record of the shard's log is written and synced. The shard has at most one write in
/// progress, and calls the methods on its own thread. The simulator has its own implementation.
public interface LogWriter {

    /// Runs every write on the shard's thread.
    LogWriter INLINE = new LogWriter() {
        @Override
        public boolean start(Runnable write, Runnable onEnded) {
            write.run();
            return true;
        }

        @Override
        public void await() {}
    };

    /// Runs a write, or passes it to another thread.
    ///
    /// @param onEnded runs on the other thread when the write has returned or thrown
    /// @return true if the write has run on the calling thread. `onEnded` is then not called
    boolean start(Runnable write, Runnable onEnded);

    /// Blocks until the last write has ended.
    void await();
}
