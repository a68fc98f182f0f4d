package io.murmur.lab.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives a process a wrong wall clock with libfaketime. Nodes have no code that injects faults, so the clock has to
/// be changed from outside.
public record FakeTime(Path library) {

    /// Returns the library in the directories of the common Linux distributions, or empty if it is not installed.
    public static Optional<FakeTime> find() {
        return Stream.of(
                        "/usr/lib/x86_64-linux-gnu",
                        "/usr/lib/aarch64-linux-gnu",
                        "/usr/lib64",
                        "/usr/lib",
                        "/usr/local/lib")
                .map(directory -> Path.of(directory, "faketime", "libfaketimeMT.so.1"))
                .filter(Files::exists)
                .findFirst()
                .map(FakeTime::new);
    }

    /// Returns the environment variables of a process whose wall clock is ahead. Its monotonic clock stays correct.
    public Map<String, String> ahead(long millis) {
        return Map.of(
                "LD_PRELOAD",
                library.toString(),
                // The offset is in seconds. It has an exponent, because the decimal separator depends on the locale.
                "FAKETIME",
                "+" + millis + "e-3",
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                // This workaround for old C libraries would make every timed wait of a JVM spin.
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0");
    }
}
