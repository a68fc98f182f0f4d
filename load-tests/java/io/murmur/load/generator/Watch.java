package io.murmur.load.generator;

/// Called at the start and the end of the recorded part of a round, by the thread that called [Generator#run].
/// Both calls must be short.
public interface Watch {

    /// Does nothing.
    Watch NONE = new Watch() {
        @Override
        public void started() {}

        @Override
        public void ended() {}
    };

    void started();

    void ended();
}
