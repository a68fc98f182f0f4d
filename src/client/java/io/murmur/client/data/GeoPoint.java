package io.murmur.client.data;

/// A position on the earth, in degrees.
public record GeoPoint(double longitude, double latitude) {}
