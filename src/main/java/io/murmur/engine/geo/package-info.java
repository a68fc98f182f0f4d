/// Implements the geo commands. A place is a member of a sorted set, and its score is its geohash. Start at
/// [GeoCommands].
@NullMarked
package io.murmur.engine.geo;

import org.jspecify.annotations.NullMarked;
