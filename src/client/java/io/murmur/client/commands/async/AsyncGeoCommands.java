// Generated from ../GeoCommands.java by AsyncSourcesTest. Do not edit.
package io.murmur.client.commands.async;

import io.murmur.client.data.GeoArea;
import io.murmur.client.data.GeoMatch;
import io.murmur.client.data.GeoPoint;
import io.murmur.client.data.GeoUnit;
import io.murmur.client.data.ValueEncoding;
import io.murmur.client.internal.typed.Replies;
import io.murmur.client.internal.typed.Words;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Commands for geospatial indexes. An index is a sorted set, so `zrem` removes a member.
///
/// @param <V> the type of the values
public interface AsyncGeoCommands<V> extends AsyncCommandSender, ValueEncoding<V> {
    /// Adds or moves a member. Returns 1 if the member is new, and 0 otherwise.
    default CompletableFuture<Long> geoadd(String key, double longitude, double latitude, V member) {
        return call("GEOADD", key, longitude, latitude, encodeValue(member)).thenApply(reply -> reply.asLong());
    }

    /// Adds or moves members, and returns how many of them are new.
    default CompletableFuture<Long> geoadd(String key, Map<V, GeoPoint> positions) {
        return call(Words.of("GEOADD", key, Words.positions(this, positions))).thenApply(reply -> reply.asLong());
    }

    /// Returns the positions of members, with null for each missing member. Positions are rounded to about a metre.
    @SuppressWarnings("unchecked")
    default CompletableFuture<List<@Nullable GeoPoint>> geopos(String key, V... members) {
        return call(Words.of("GEOPOS", key, Words.values(this, members)))
                .thenApply(reply -> Replies.pointsOrNulls(reply));
    }

    /// Returns the geohashes of members, with null for each missing member.
    @SuppressWarnings("unchecked")
    default CompletableFuture<List<@Nullable String>> geohash(String key, V... members) {
        return call(Words.of("GEOHASH", key, Words.values(this, members)))
                .thenApply(reply -> Replies.textsOrNulls(reply));
    }

    /// Returns the distance between two members, or null if one of them does not exist.
    default CompletableFuture<@Nullable Double> geodist(String key, V from, V to, GeoUnit unit) {
        return call(Words.of("GEODIST", key, encodeValue(from), encodeValue(to), unit))
                .thenApply(reply -> Replies.doubleOrNull(reply));
    }

    /// Returns the members in an area around a position, nearest first.
    default CompletableFuture<List<GeoMatch<V>>> geosearch(String key, GeoPoint center, GeoArea area) {
        return call(Words.of("GEOSEARCH", key, Words.center(center), area.words(), "WITHDIST", "WITHCOORD"))
                .thenApply(reply -> Replies.matches(this, reply));
    }

    /// Returns the members in an area around a member, nearest first. The result includes that member.
    default CompletableFuture<List<GeoMatch<V>>> geosearchFromMember(String key, V center, GeoArea area) {
        return call(Words.of(
                        "GEOSEARCH", key, "FROMMEMBER", encodeValue(center), area.words(), "WITHDIST", "WITHCOORD"))
                .thenApply(reply -> Replies.matches(this, reply));
    }

    /// Replaces the destination with the members that [#geosearch] finds in the source, and returns their number.
    default CompletableFuture<Long> geosearchStore(String destination, String source, GeoPoint center, GeoArea area) {
        return call(Words.of("GEOSEARCHSTORE", destination, source, Words.center(center), area.words()))
                .thenApply(reply -> reply.asLong());
    }
}
