package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.cluster.bootstrap.durable.FormedCluster.Rules;
import io.murmur.config.settings.ClusterRules;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NamespaceNotesTest {

    @Test
    void warnsOnlyOfWhatTheDraftChanges() {
        Rules strict = new Rules(3, "default{write-owners=2,read-owners=2,conflict=siblings,durability=fsync}");
        Rules withPassive = ClusterRules.withNamespace(strict, "fast", List.of("protocol=passive"));
        Rules withBank = ClusterRules.withNamespace(withPassive, "bank", List.of("protocol=raft"));

        assertFalse(NamespaceNotes.newWarnings(strict, withPassive).isEmpty());
        assertEquals(List.of(), NamespaceNotes.newWarnings(withPassive, withBank));
    }
}
