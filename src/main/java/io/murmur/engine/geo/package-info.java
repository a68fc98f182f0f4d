/// Places on the earth: members of a sorted set whose scores are geohashes. Entry: [GeoCommands].
@NullMarked
package io.murmur.engine.geo;

import org.jspecify.annotations.NullMarked;
