package io.murmur.engine.geo;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// A point on the earth, in degrees.
///
/// A point is stored as its geohash, which interleaves 26 bits of each coordinate. As a result, each cell of a
/// coarser grid is one contiguous range of scores.
record Position(double longitude, double latitude) {
    static final int BITS_PER_COORDINATE = 26;
    static final double LONGITUDE_MAX = 180;

    /// The latitude at which the Web Mercator projection ends.
    static final double LATITUDE_MAX = 85.05112878;

    /// The radius of the earth that Redis uses.
    static final double EARTH_RADIUS_METERS = 6_372_797.560856;

    private static final double POLE_LATITUDE = 90;
    private static final String BASE32_DIGITS = "0123456789bcdefghjkmnpqrstuvwxyz";
    private static final int DIGIT_BITS = 5;
    private static final long EVEN_BITS = 0x5555_5555_5555_5555L;
    private static final int DECIMALS = 17;
    private static final int DECIMALS_IN_ERRORS = 6;

    /// Parses the longitude in argument `index` and the latitude in the next argument.
    static Position parse(Request request, int index) {
        double longitude = Reals.parse(request.bytesAt(index), "value is not a valid float");
        double latitude = Reals.parse(request.bytesAt(index + 1), "value is not a valid float");
        if (Math.abs(longitude) > LONGITUDE_MAX || Math.abs(latitude) > LATITUDE_MAX) {
            throw new CommandError(
                    "invalid longitude,latitude pair " + formatForError(longitude) + "," + formatForError(latitude));
        }
        return new Position(longitude, latitude);
    }

    private static String formatForError(double degrees) {
        return Double.isInfinite(degrees)
                ? new Reply.Real(degrees).text()
                : round(degrees, DECIMALS_IN_ERRORS).toPlainString();
    }

    static BigDecimal round(double number, int decimals) {
        return new BigDecimal(number).setScale(decimals, RoundingMode.HALF_EVEN);
    }

    /// Returns the position of a member, or null if the member does not exist.
    static @Nullable Position of(Ranking places, byte[] member) {
        Double score = places.scoreOf(member);
        return score == null ? null : ofScore(score);
    }

    /// Decodes a geohash to the centre of its cell. The odd bits hold the longitude, and the even bits the
    /// latitude.
    static Position ofScore(double score) {
        return new Position(
                middleOf(Long.compress((long) score, ~EVEN_BITS), LONGITUDE_MAX),
                middleOf(Long.compress((long) score, EVEN_BITS), LATITUDE_MAX));
    }

    private static double middleOf(long cell, double max) {
        return Math.clamp((edgeOf(cell, max) + edgeOf(cell + 1, max)) / 2, -max, max);
    }

    private static double edgeOf(long cell, double max) {
        return -max + Math.scalb((double) cell, -BITS_PER_COORDINATE) * (2 * max);
    }

    /// Returns the column or row of a coordinate in the finest grid.
    static long cellOf(double degrees, double max) {
        return (long) Math.scalb((degrees + max) / (2 * max), BITS_PER_COORDINATE);
    }

    static long hashOf(long column, long row) {
        return Long.expand(column, ~EVEN_BITS) | Long.expand(row, EVEN_BITS);
    }

    long score() {
        return hashOf(cellOf(longitude, LONGITUDE_MAX), cellOf(latitude, LATITUDE_MAX));
    }

    /// Returns the standard geohash, whose grid extends to the poles. There are too few bits for the eleventh
    /// digit, so it is always 0.
    String geohash() {
        long hash = hashOf(cellOf(longitude, LONGITUDE_MAX), cellOf(latitude, POLE_LATITUDE));
        StringBuilder text = new StringBuilder();
        for (int shift = 2 * BITS_PER_COORDINATE - DIGIT_BITS; shift >= 0; shift -= DIGIT_BITS) {
            text.append(BASE32_DIGITS.charAt((int) ((hash >>> shift) % BASE32_DIGITS.length())));
        }
        return text.append('0').toString();
    }

    /// Computes the distance to another point with the haversine formula.
    double metersTo(Position other) {
        double fromLatitude = Math.toRadians(latitude);
        double toLatitude = Math.toRadians(other.latitude);
        double sinHalfLongitudeDelta = Math.sin((Math.toRadians(other.longitude) - Math.toRadians(longitude)) / 2);
        double sinHalfLatitudeDelta = Math.sin((toLatitude - fromLatitude) / 2);
        return 2
                * EARTH_RADIUS_METERS
                * Math.asin(Math.min(
                        1,
                        Math.sqrt(sinHalfLatitudeDelta * sinHalfLatitudeDelta
                                + Math.cos(fromLatitude)
                                        * Math.cos(toLatitude)
                                        * sinHalfLongitudeDelta
                                        * sinHalfLongitudeDelta)));
    }

    Reply toReply(Invocation call) {
        return Reply.array(toReply(call, longitude), toReply(call, latitude));
    }

    private static Reply toReply(Invocation call, double degrees) {
        return call.client().isResp3()
                ? new Reply.Real(degrees)
                : Reply.bulk(round(degrees, DECIMALS).stripTrailingZeros().toPlainString());
    }
}
