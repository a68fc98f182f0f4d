package io.murmur.lab.dev;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.tool.NodeHttp;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class TwoRegionsTest {

    @Test
    void cutAndHealBeforeTheLinkSayThatTheRegionsAreStarting() throws IOException {
        try (TwoRegions regions = new TwoRegions(List.of(), List.of(0, 0), Duration.ZERO, NodeHttp.anonymous(null))) {
            for (Executable action : List.<Executable>of(regions::cut, regions::heal)) {
                String message = assertThrows(IOException.class, action).getMessage();
                assertTrue(String.valueOf(message).contains("still starting"), message);
            }
        }
    }
}
