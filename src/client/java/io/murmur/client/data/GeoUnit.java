package io.murmur.client.data;

/// A unit of distance.
public enum GeoUnit {
    /// Metres.
    M,

    /// Kilometres.
    KM,

    /// Miles.
    MI,

    /// Feet.
    FT
}
