package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.BadSettings;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class NamespaceChangesTest {

    @Test
    void hidesNoKeyAndReusesNoGroup() throws BadSettings {
        Seeds seeds = Seeds.of(3, 100);
        long removals = 0;
        long refusedRemovals = 0;
        for (long seed : seeds.stream().toArray()) {
            NamespaceChanges run = new NamespaceChanges(seed, Safeguards.ALL).run();
            assertEquals(Set.of(), run.violations, "replay with -Dmurmur.seed=" + seed);
            removals += run.removals;
            refusedRemovals += run.refusedRemovals;
        }
        assertTrue(removals >= seeds.minimum(300), removals + " removals");
        assertTrue(refusedRemovals >= seeds.minimum(100), refusedRemovals + " refused removals");
    }

    @Test
    void issuesALowerTokenUnlessTheFloorIsKept() throws BadSettings {
        Set<String> violations = Set.of();
        for (long seed = 0; seed < 30 && violations.isEmpty(); seed++) {
            violations = new NamespaceChanges(seed, Safeguards.without(Safeguard.KEEP_TOKEN_FLOOR)).run().violations;
        }
        assertTrue(violations.toString().contains("got the token"), violations.toString());
    }

    @Full
    @Test
    void hidesAKeyUnlessAllReplicasAreSearched() throws BadSettings {
        Set<String> violations = Set.of();
        for (long seed = 0; seed < 300 && violations.isEmpty(); seed++) {
            violations = new NamespaceChanges(seed, Safeguards.without(Safeguard.SEARCH_ALL_REPLICAS)).run().violations;
        }
        assertTrue(violations.toString().contains("but is read from"), violations.toString());
    }
}
