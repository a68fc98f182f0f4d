package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VerdictsTest {
    @Test
    void addsUpCountersByName() {
        var run = new Verdicts();
        run.add("writes", 2);
        run.add("reads", 1);
        var total = new Verdicts();
        total.add("writes", 3);

        total.addAll(run);

        assertEquals(5, total.get("writes"));
        assertEquals("[reads: 1, writes: 5]", total.toString());
    }

    @Test
    void namesEachCounterBelowItsMinimum() {
        var verdicts = new Verdicts();
        verdicts.add("writes", 2);
        verdicts.add("reads", 3);

        assertEquals(
                List.of(
                        "The count of \"scans\" is 0, below the minimum of 1.",
                        "The count of \"writes\" is 2, below the minimum of 3."),
                verdicts.tooFew(Map.of("writes", 3L, "reads", 3L, "scans", 1L)));
    }

    @Test
    void missingCounterEqualsZero() {
        var verdicts = new Verdicts();
        verdicts.add("reads", 0);
        assertEquals(new Verdicts(), verdicts);
        assertEquals(new Verdicts().hashCode(), verdicts.hashCode());

        verdicts.add("reads", 1);
        assertNotEquals(new Verdicts(), verdicts);
    }
}
