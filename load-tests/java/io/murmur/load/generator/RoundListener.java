package io.murmur.load.generator;

/// A listener for the start and the end of the recorded part of a round. Both methods run on the thread that called
/// [Generator#run], and must return quickly.
public interface RoundListener {

    /// A listener that does nothing.
    RoundListener NONE = new RoundListener() {
        @Override
        public void started() {}

        @Override
        public void ended() {}
    };

    void started();

    void ended();
}
