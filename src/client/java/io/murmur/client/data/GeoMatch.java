package io.murmur.client.data;

/// A member that a geospatial search has found.
///
/// @param <V> the type of the member
/// @param member the member
/// @param distance its distance from the center, in the unit of the area
/// @param position its position
public record GeoMatch<V>(V member, double distance, GeoPoint position) {}
