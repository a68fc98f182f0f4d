package io.murmur.cluster.bootstrap.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Validation of the cluster settings of a node, and their comparison with those of another node.
class ClusterTermsTest {

    private static final List<String> ABC = List.of("c", "a", "b");

    private static String refusal(List<String> nodes, List<String> excluded, int replicas, int partitions) {
        return String.valueOf(assertThrows(
                        IllegalArgumentException.class,
                        () -> new ClusterTerms(nodes, excluded, replicas, partitions, ""))
                .getMessage());
    }

    @Test
    void namesTheInvalidSettingAndItsValue() {
        assertTrue(refusal(List.of("a", "b", "a"), List.of(), 1, 1).startsWith("murmur.cluster.nodes is [a, a, b]"));
        assertTrue(refusal(List.of("a", " "), List.of(), 1, 1).contains("has the name \" \""));
        assertTrue(refusal(List.of(), List.of(), 1, 1).contains("at least one node"));
        assertTrue(refusal(ABC, List.of("x"), 1, 1).startsWith("murmur.cluster.dangerously-form-without is [x]"));
        assertTrue(refusal(ABC, ABC, 1, 1).contains("at least one node"));
        assertTrue(refusal(ABC, List.of(), 4, 1).startsWith("murmur.cluster.replicas is 4; it must be from 1 to 3"));
        assertTrue(refusal(ABC, List.of("b"), 3, 1).contains("must be from 1 to 2"));
        assertTrue(refusal(ABC, List.of(), 0, 1).startsWith("murmur.cluster.replicas is 0"));
        assertTrue(refusal(ABC, List.of(), 1, 12).startsWith("murmur.cluster.partitions is 12"));
    }

    @Test
    void theLowestNameThatIsNotExcludedFormsTheCluster() {
        assertEquals("a", new ClusterTerms(ABC, List.of(), 1, 1, "").proposer());
        assertEquals("b", new ClusterTerms(ABC, List.of("a"), 1, 1, "").proposer());
    }

    @Test
    void mapsNamesToPositions() {
        ClusterTerms terms = new ClusterTerms(ABC, List.of(), 1, 1, "");
        assertEquals(new NodeId(2), terms.placeholderIdOf("c"));
        assertEquals("c", terms.nameOfPlaceholder(new NodeId(2)));
    }

    @Test
    void ignoresTheOrderOfNodeNames() {
        ClusterTerms terms = new ClusterTerms(ABC, List.of(), 1, 1, "");
        assertNull(terms.differenceTo(new ClusterTerms(List.of("a", "b", "c"), List.of(), 1, 1, ""), "on node b"));
    }

    @Test
    void namesEachDifferingNamespaceSetting() {
        String here = "carts{write-owners=1,conflict=siblings,sloppy=on} default{write-owners=2}";
        String there = "default{write-owners=3} users{write-owners=2}";
        String sentence = String.valueOf(new ClusterTerms(ABC, List.of(), 1, 1, here)
                .differenceTo(new ClusterTerms(ABC, List.of(), 1, 1, there), "on b"));
        assertEquals(
                "murmur.namespaces.carts is set here, but not set on b,"
                        + " murmur.namespaces.default.write-quorum is 2 here, but 3 on b,"
                        + " murmur.namespaces.users is not set here, but set on b;"
                        + " a cluster is formed only when all nodes agree",
                sentence);
    }

    @Test
    void shortensLongSettingsToTheirFirstDifference() {
        String same = "x".repeat(200);
        ClusterTerms here = new ClusterTerms(ABC, List.of(), 1, 1, same + "w=2" + same);
        ClusterTerms there = new ClusterTerms(ABC, List.of(), 1, 1, same);
        String sentence = String.valueOf(here.differenceTo(there, "on node b"));
        assertTrue(sentence.length() < 250 && sentence.contains("w=2"), sentence);
    }
}
