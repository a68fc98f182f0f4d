package io.murmur.load.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/// Tests the names that `--from` accepts.
final class ReleaseTest {

    @Test
    void acceptsVersionsAndCommits() {
        assertEquals("9fd68dffa", Release.commitOf("0.7.0"));
        assertEquals("d0822ac98", Release.commitOf("0.6.0"));
        assertEquals("d527b2a6b", Release.commitOf("0.5"));
        assertEquals("520e53953", Release.commitOf("0.4.0"));
        assertEquals("520e5395", Release.commitOf("520e5395"));
    }

    @Test
    void rejectsVersionsThatItCannotStart() {
        assertThrows(IllegalArgumentException.class, () -> Release.commitOf("0.1"));
        assertThrows(IllegalArgumentException.class, () -> Release.commitOf("0.5.1"));
    }
}
