package io.murmur.cluster.linked;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.Links;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.plan.PlanRefused;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that empty regions can be added in any order, and that two data sets are still never merged.
final class LinkOrderTest {

    private static final List<String> NAMES = List.of("east", "west", "north");

    private record Step(String own, String other) {}

    private static Regions eastWithData() {
        return new Regions()
                .add("east", Content.KEYS)
                .add("west", Content.UNUSED)
                .add("north", Content.UNUSED);
    }

    private static List<List<Step>> ordersOf(List<Step> steps) {
        if (steps.isEmpty()) {
            return List.of(List.of());
        }
        return steps.stream()
                .flatMap(first -> ordersOf(steps.stream()
                                .filter(step -> !step.equals(first))
                                .toList())
                        .stream()
                        .map(rest ->
                                Stream.concat(Stream.of(first), rest.stream()).toList()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyOrderOfTheSixLinksWorks(boolean dataArrivesAtOnce) {
        List<Step> steps = NAMES.stream()
                .flatMap(own ->
                        NAMES.stream().filter(other -> !other.equals(own)).map(other -> new Step(own, other)))
                .toList();
        for (List<Step> order : ordersOf(steps)) {
            Regions regions = eastWithData();
            Set<String> filled = new TreeSet<>(List.of("east"));
            for (Step step : order) {
                regions.link(step.own(), step.other());
                for (int hop = 0; dataArrivesAtOnce && hop < 2; hop++) {
                    steps.stream()
                            .filter(link -> filled.contains(link.other()) && regions.isUp(link.own(), link.other()))
                            .forEach(link -> filled.add(link.own()));
                    filled.forEach(name -> regions.fill(name, Content.KEYS));
                }
            }
            assertTrue(steps.stream().allMatch(link -> regions.isUp(link.own(), link.other())), order::toString);
            assertFalse(regions.links("east").isCopying(), order::toString);
            for (String name : List.of("west", "north")) {
                assertTrue(dataArrivesAtOnce || regions.links(name).isCopying(), order::toString);
                assertTrue(!regions.links(name).isCopying() || copiesEast(regions, name, 2), order::toString);
            }
        }
    }

    /// Returns whether the sources of a region lead to east, and so neither to an empty region nor in a circle.
    private static boolean copiesEast(Regions regions, String name, int hopsMax) {
        Links links = regions.links(name);
        Links.Link source = links.to(links.origin().source());
        return source != null
                && (source.name().equals("east") || (hopsMax > 1 && copiesEast(regions, source.name(), hopsMax - 1)));
    }

    @Test
    void emptyRegionsDoNotJoinTwoDataSets() {
        Regions regions = eastWithData().add("south", Content.KEYS);
        regions.link("west", "north").link("north", "west").link("west", "east");

        assertThrows(PlanRefused.class, () -> regions.link("north", "south"));
        assertThrows(PlanRefused.class, () -> regions.link("south", "north"));
        assertThrows(PlanRefused.class, () -> regions.link("west", "south"));
    }

    @Test
    void regionThatCannotBeAskedMayHaveData() {
        Regions regions = eastWithData().link("west", "north");
        regions.remove("north");

        assertThrows(PlanRefused.class, () -> regions.link("west", "east"));
    }

    @Test
    void regionAtAnEarlierLevelNamesNoSource() {
        Regions regions = eastWithData().add("old", Content.EMPTY, Feature.LINKS.level());
        regions.link("old", "east");

        assertTrue(regions.links("old").isCopying());
        assertEquals(
                Links.Origin.NONE,
                regions.rules("old")
                        .link("west", "west", Content.EMPTY, _ -> new Probe(regions.greeting("west"), Content.UNUSED))
                        .origin());
    }

    @ParameterizedTest
    @CsvSource({"east, west", "west, east"})
    void unlinkBarsOnlyARegionThatHasHadAKey(String first, String second) {
        Regions regions = eastWithData().link("west", "east").link("east", "west");
        regions.unlink("west", "east").unlink("east", "west");

        regions.fill("west", Content.EMPTY);
        assertThrows(PlanRefused.class, () -> regions.link(first, second));

        regions.fill("west", Content.UNUSED).link(first, second).link(second, first);
        assertTrue(regions.isUp("east", "west"));
        assertTrue(regions.links("west").isCopying());
        assertEquals(List.of(), regions.links("east").lost());
        assertEquals(List.of(), regions.links("west").lost());
    }
}
