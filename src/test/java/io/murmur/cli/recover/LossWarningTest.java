package io.murmur.cli.recover;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.http.status.RecoveryDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests when `murmur recover` calls a data directory whole.
final class LossWarningTest {

    private static RecoveryDocument report(String node, @Nullable List<String> replaced) {
        return new RecoveryDocument(1, node, "cluster", false, 1_000, 0, 0, null, null, replaced, null, null);
    }

    private static void assertPointsBeneathMounts(String text) {
        assertFalse(text.contains("whole"), text);
        assertTrue(text.contains("possibly outdated") && text.contains("beneath the mount point"), text);
    }

    @Test
    void majorityIsWhole() {
        String text = LossWarning.text(List.of(report("n1", List.of("n2")), report("n2", null)), List.of("n3"));
        assertTrue(text.contains("whole"), text);
        assertFalse(text.contains("mount"), text);
    }

    @Test
    void minorityMayHaveBeenDeclaredLostWithoutKnowing() {
        assertPointsBeneathMounts(LossWarning.text(List.of(report("n1", null)), List.of("n2", "n3")));
    }

    @Test
    void namesMissingNodesThatWereReplacedBefore() {
        String text = LossWarning.text(List.of(report("n2", List.of("n1")), report("n3", null)), List.of("n1"));
        assertPointsBeneathMounts(text);
        assertTrue(text.contains("Earlier data directories of n1 were declared lost"), text);
    }
}
