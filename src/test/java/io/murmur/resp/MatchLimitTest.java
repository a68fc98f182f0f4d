package io.murmur.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class MatchLimitTest {

    @Test
    void abortsOnlyExpensiveMatches() {
        byte[] name = "a".repeat(4_096).getBytes(US_ASCII);
        MatchLimit limit = new MatchLimit();
        // Use up the budget except for a million steps.
        limit.accept(499_000_000);
        assertTrue(new GlobPattern("*[ab]".getBytes(US_ASCII)).matches(name, limit));
        GlobPattern expensive = new GlobPattern(("*[" + "b".repeat(1_000) + "]").getBytes(US_ASCII));
        assertThrows(CommandError.class, () -> expensive.matches(name, limit));
    }
}
