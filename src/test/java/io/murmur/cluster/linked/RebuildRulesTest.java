package io.murmur.cluster.linked;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.ring.ClusterState;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when a region may be rebuilt, and when the others give it the link of its predecessor.
final class RebuildRulesTest {

    private final Regions regions = new Regions()
            .add("east", Content.KEYS)
            .add("west", Content.UNUSED)
            .add("north", Content.UNUSED)
            .link("west", "east")
            .link("east", "west")
            .link("north", "east")
            .link("east", "north")
            .link("west", "north")
            .link("north", "west")
            .endCopy("west")
            .endCopy("north");

    private void assertRefused(String cause, String own, String source) {
        String message = assertThrows(PlanRefused.class, () -> regions.planRebuild(own, source))
                .getMessage();
        assertTrue(String.valueOf(message).contains(cause), message);
    }

    private void change(String name, long recovery, int level, long process, List<String> terms) {
        Greeting old = regions.greeting(name);
        var node = new Greeting.Node("n1", old.nodes().getFirst().id(), new ClusterState.Member(5, process, true));
        regions.set(
                name,
                new Greeting(old.cluster(), recovery, level, old.map(), List.of(node), List.of(), old.links(), terms));
    }

    private void recover(String name) {
        change(name, 1, Feature.ownLevel(), 77, List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherRegionsReplaceTheirLinks(boolean isEmptyReplacement) {
        if (isEmptyReplacement) {
            regions.add("west", Content.UNUSED);
        } else {
            recover("west");
        }
        assertFalse(regions.replace("east", "west"));
        assertEquals(List.of(), regions.planRebuild("west", "east").notes());

        regions.rebuild("west", "east");
        assertTrue(regions.links("west").isCopying());
        assertTrue(regions.replace("east", "west"));
        // North was cut off until the copy was complete.
        assertTrue(regions.endCopy("west").replace("north", "west"));
        assertTrue(regions.isUp("west", "east") && regions.isUp("west", "north") && regions.isUp("east", "north"));
    }

    @Test
    void nodeThatHasMissedASecondRebuildDoesNotGetTheLinkBack() {
        Greeting first = regions.rebuild("west", "east").greeting("west");
        regions.rebuild("west", "north");
        assertTrue(regions.replace("east", "west"));

        assertFalse(regions.rules("east")
                .isSuccessor(Objects.requireNonNull(regions.links("east").named("west")), first));
    }

    @Test
    void rebuiltRegionTakesNoLinkOfAnotherRegion() {
        regions.rebuild("west", "east");
        Links.Link north = Objects.requireNonNull(regions.links("east").named("north"));

        assertFalse(regions.rules("east").isSuccessor(north, regions.greeting("west")));
    }

    @Test
    void regionThatHasGoneBackTooStaysOut() {
        recover("north");
        assertEquals(1, regions.planRebuild("west", "east").notes().size());
        regions.rebuild("west", "east");

        assertFalse(regions.replace("north", "west"));
        assertTrue(String.valueOf(regions.problem("west", "north")).contains("murmur recover"));
    }

    @Test
    void regionsThatHaveUnlinkedItLinkItAgain() {
        regions.unlink("east", "west").unlink("north", "west");
        assertEquals(2, regions.planRebuild("west", "east").notes().size());

        regions.rebuild("west", "east").link("north", "west").link("east", "west");
        assertTrue(regions.isUp("west", "east") && regions.isUp("west", "north"));
        assertEquals(List.of(), regions.links("east").lost());
        assertEquals(List.of(), regions.links("west").lost());
    }

    @Test
    void secondRunDiscardsNothingUnlessTheRegionWasUnlinkedAgain() {
        regions.rebuild("west", "east");
        assertFalse(regions.planRebuild("west", "east").discards());
        assertTrue(regions.replace("east", "west"));
        regions.endCopy("west");
        assertEquals(
                new RebuildRules.Plan(regions.links("west"), false, List.of()), regions.planRebuild("west", "east"));

        assertTrue(regions.unlink("east", "west").planRebuild("west", "east").discards());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sourceThatWasRebuiltAfterTheCheckIsNotConfirmed(boolean hasRestarted) {
        RebuildRules.Plan plan = regions.planRebuild("west", "east");
        var rules = new RebuildRules(regions.greeting("west"), regions::greeting);
        rules.confirmSource(plan);

        Greeting before = regions.greeting("east");
        regions.rebuild("east", "north");
        if (!hasRestarted) {
            regions.set("east", before.withLinks(regions.links("east")));
        }

        assertThrows(PlanRefused.class, () -> rules.confirmSource(plan));
    }

    @Test
    void copyAtOtherAddressesIsRefused() {
        regions.set("copy", regions.greeting("west"));
        change("copy", 0, Feature.ownLevel(), 77, List.of());

        assertRefused("this region is a copy", "copy", "east");
        assertRefused("of a copy of it", "copy", "west");
    }

    @Test
    void refusesASourceThatIsNotHealthy() {
        Greeting healthy = regions.greeting("east");
        assertRefused("does not answer", "west", "south");

        regions.set("east", healthy.withGoneBack(true));
        assertRefused("has gone back in time", "west", "east");
        regions.set("east", healthy.withLinks(healthy.links().withCopying(true)));
        assertRefused("still copying", "west", "east");

        regions.set("east", healthy);
        recover("east");
        assertRefused("has gone back in time", "west", "east");
        change("east", 0, Feature.LINKS.level(), 1, List.of());
        assertRefused("upgrade it first", "west", "east");
        change("east", 0, Feature.ownLevel(), 1, List.of("another namespace"));
        assertRefused("only east has another namespace", "west", "east");

        regions.set("east", healthy);
        regions.unlink("north", "east");
        assertRefused("was unlinked by north", "west", "east");
    }
}
