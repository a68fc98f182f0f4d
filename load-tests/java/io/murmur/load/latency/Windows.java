package io.murmur.load.latency;

import io.murmur.load.generator.RoundListener;
import java.util.ArrayList;
import java.util.List;

/// Collects the recorded periods of several rounds. Not thread-safe.
final class Windows implements RoundListener {

    private final List<Window> windows = new ArrayList<>();
    private long startNanos;

    @Override
    public void started() {
        startNanos = System.nanoTime();
    }

    @Override
    public void ended() {
        windows.add(Window.since(startNanos));
    }

    List<Window> all() {
        return List.copyOf(windows);
    }

    double seconds() {
        return windows.stream().mapToDouble(Window::seconds).sum();
    }
}
