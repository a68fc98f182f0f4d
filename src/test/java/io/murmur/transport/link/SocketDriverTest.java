package io.murmur.transport.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SocketDriverTest {

    @ParameterizedTest
    @CsvSource({
        "Linux, 6.1.0-28-amd64, true",
        "Linux, 6.12.8, true",
        "Linux, 7.0, true",
        "Linux, 6.0.19, false",
        "Linux, 5.15.167.4-microsoft-standard-WSL2, false",
        "Linux, unknown, false",
        "Linux, 99999999999.1, false",
        "Mac OS X, 15.2, false"
    })
    void knowsWhichKernelsMayUseIoUring(String system, String release, boolean isRecent) {
        assertEquals(isRecent, SocketDriver.isRecentLinux(system, release));
    }

    @ParameterizedTest
    @CsvSource({"65536, false", "8388608, true", "unlimited, true"})
    void needsTheUsualLimitOfLockedMemory(String limit, boolean suffices) {
        String limits = "Max open files  1024  4096  files\nMax locked memory   %s   unlimited   bytes\n";
        assertEquals(suffices, SocketDriver.mayLockRings(limits.replace("%s", limit)));
    }

    @Test
    void usesNioIfIoUringIsNotAllowed() {
        assertEquals(SocketDriver.NIO, SocketDriver.choose(false));
    }
}
