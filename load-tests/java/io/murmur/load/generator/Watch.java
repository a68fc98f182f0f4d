package io.murmur.load.generator;

/// A listener for the start and the end of the recorded part of a round. Both methods run on the thread that called
/// [Generator#run], and must return quickly.
public interface Watch {

    /// A listener that does nothing.
    Watch NONE = new Watch() {
        @Override
        public void started() {}

        @Override
        public void ended() {}
    };

    void started();

    void ended();
}
