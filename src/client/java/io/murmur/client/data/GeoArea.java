package io.murmur.client.data;

import java.util.List;

/// The shape of a geospatial search, such as `GeoArea.circle(5, GeoUnit.KM).limit(10)`.
public final class GeoArea {
    private final List<Object> words;

    private GeoArea(List<Object> words) {
        this.words = words;
    }

    /// Returns a circle around the center.
    public static GeoArea circle(double radius, GeoUnit unit) {
        return new GeoArea(List.of("BYRADIUS", radius, unit.name(), "ASC"));
    }

    /// Returns a rectangle around the center.
    public static GeoArea box(double width, double height, GeoUnit unit) {
        return new GeoArea(List.of("BYBOX", width, height, unit.name(), "ASC"));
    }

    /// Returns a copy that finds only this number of the nearest members.
    public GeoArea limit(long count) {
        return new GeoArea(Options.with(words, "COUNT", count));
    }

    /// Returns the words that are added to the command.
    public List<Object> words() {
        return words;
    }
}
