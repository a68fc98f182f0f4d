package io.murmur.client.commands;

import io.murmur.client.data.GeoArea;
import io.murmur.client.data.GeoMatch;
import io.murmur.client.data.GeoPoint;
import io.murmur.client.data.GeoUnit;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Commands for geospatial indexes. An index is a sorted set, so `zrem` removes a member.
///
/// @param <V> the type of the values
public interface GeoCommands<V> extends CommandSender, ValueEncoding<V> {
    /// Adds or moves a member. Returns 1 if the member is new, and 0 otherwise.
    default long geoadd(String key, double longitude, double latitude, V member) {
        return call("GEOADD", key, longitude, latitude, encodeValue(member)).asLong();
    }

    /// Adds or moves members, and returns how many of them are new.
    default long geoadd(String key, Map<V, GeoPoint> positions) {
        return call(Words.of("GEOADD", key, Words.positions(this, positions))).asLong();
    }

    /// Returns the positions of members, with null for each missing member. Positions are rounded to about a metre.
    @SuppressWarnings("unchecked")
    default List<@Nullable GeoPoint> geopos(String key, V... members) {
        return Replies.pointsOrNulls(call(Words.of("GEOPOS", key, Words.values(this, members))));
    }

    /// Returns the geohashes of members, with null for each missing member.
    @SuppressWarnings("unchecked")
    default List<@Nullable String> geohash(String key, V... members) {
        return Replies.textsOrNulls(call(Words.of("GEOHASH", key, Words.values(this, members))));
    }

    /// Returns the distance between two members, or null if one of them does not exist.
    default @Nullable Double geodist(String key, V from, V to, GeoUnit unit) {
        return Replies.doubleOrNull(call(Words.of("GEODIST", key, encodeValue(from), encodeValue(to), unit)));
    }

    /// Returns the members in an area around a position, nearest first.
    default List<GeoMatch<V>> geosearch(String key, GeoPoint center, GeoArea area) {
        return Replies.matches(
                this, call(Words.of("GEOSEARCH", key, Words.center(center), area.words(), "WITHDIST", "WITHCOORD")));
    }

    /// Returns the members in an area around a member, nearest first. The result includes that member.
    default List<GeoMatch<V>> geosearchFromMember(String key, V center, GeoArea area) {
        return Replies.matches(
                this,
                call(Words.of(
                        "GEOSEARCH", key, "FROMMEMBER", encodeValue(center), area.words(), "WITHDIST", "WITHCOORD")));
    }

    /// Replaces the destination with the members that [#geosearch] finds in the source, and returns their number.
    default long geosearchStore(String destination, String source, GeoPoint center, GeoArea area) {
        return call(Words.of("GEOSEARCHSTORE", destination, source, Words.center(center), area.words()))
                .asLong();
    }
}
