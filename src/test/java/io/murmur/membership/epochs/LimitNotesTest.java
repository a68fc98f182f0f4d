package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.cluster.namespace.FakeCapacities;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.ClusterRules;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the notes of a draft, with the sizes of [FakeCapacities#example].
final class LimitNotesTest {

    private static final String EVICTABLE = " become evictable: a full limit deletes the least recently used ones";
    private static final Rules RULES = namespace(
            namespace(
                    new Rules(3, "default{write-owners=2,read-owners=2,conflict=siblings,durability=fsync}"),
                    "cache",
                    "protocol=passive"),
            "jobs",
            "size-max=20MiB");

    private static Rules namespace(Rules rules, String name, String... settings) {
        return ClusterRules.withNamespace(rules, name, List.of(settings));
    }

    private static List<String> notes(Rules before, Rules after) throws BadSettings {
        return LimitNotes.of(ClusterRules.read(before), ClusterRules.read(after), FakeCapacities.example());
    }

    @Test
    void saysHowMuchANewLimitEvicts() throws BadSettings {
        assertEquals(
                List.of(
                        "all keys of the namespace cache" + EVICTABLE,
                        "the namespace cache holds about 101 MiB, and its limit will be 1.0 MiB; the commit evicts up"
                                + " to 100 MiB at once"),
                notes(RULES, namespace(RULES, "cache", "size-max=1MiB", "when-full=evict")));
    }

    @Test
    void saysThatALowerLimitRefuses() throws BadSettings {
        assertEquals(
                List.of("the namespace jobs holds about 10.0 MiB, and its limit will be 1.0 MiB; commands that add data"
                        + " will get OOM"),
                notes(RULES, namespace(RULES, "jobs", "size-max=1MiB")));
    }

    @Test
    void namesTheNamespacesFromWhichADatabaseEvicts() throws BadSettings {
        Rules limited = ClusterRules.withDatabase(RULES, "3", List.of("size-max=1GiB", "when-full=evict-expiring"));
        assertEquals(
                List.of(
                        "the keys with an expiry time of the namespaces default, cache in database 3" + EVICTABLE,
                        "database 3 holds about 49.0 MiB, and its limit will be 1.0 GiB"),
                notes(RULES, limited));
        // The limit of `jobs` has protected its keys from that of the database.
        assertEquals(
                List.of("the keys with an expiry time of the namespace jobs in database 3" + EVICTABLE),
                notes(limited, namespace(limited, "jobs", "size-max=unlimited")));
        assertEquals(List.of(), notes(limited, namespace(limited, "cache", "when-full=refuse")));
    }
}
