package io.murmur.engine;

import java.util.Random;

/// Generates random arguments for geo commands. The locations of one command sequence lie around one point, between a
/// few meters and a continent apart.
final class GeoArguments {
    /// The command templates. It is undefined which locations `ANY` selects, so the templates make it select all of
    /// them.
    static final String TEMPLATES = """
        GEOADD geo east north member east north member east north member
        GEOADD geo east north member | east north member
        GEOADD geo flag east north member
        GEOADD geo flag flag east north member
        GEOADD rim limit limit member
        GEOPOS rim members
        GEOHASH rim members
        GEOPOS geo | member
        GEOHASH geo | member
        GEODIST geo member member | length
        GEODIST bits member member
        GEORADIUS geo east north reach length | with; order; COUNT small; STORE near; STOREDIST near
        GEORADIUS_RO geo east north reach length | with; order; COUNT 100000 ANY; ANY; STORE near
        GEORADIUSBYMEMBER geo member reach length | with; order; COUNT small; STORE near; STOREDIST near
        GEORADIUSBYMEMBER_RO geo member reach length | with; order; COUNT small
        GEOSEARCH geo FROMLONLAT east north BYBOX reach reach length | with; order; COUNT small; FROMMEMBER member
        GEOSEARCH geo FROMMEMBER member BYRADIUS reach length | with; order; COUNT small; STOREDIST
        GEOSEARCH geo order with with COUNT 3 | FROMMEMBER member; BYRADIUS reach length; BYBOX reach reach length
        GEOSEARCHSTORE near geo FROMLONLAT east north BYRADIUS reach length | with; order; COUNT small; STOREDIST
        ZRANGE near 0 -1
        ZRANGE geo 0 3 WITHSCORES
        """;

    private static final double KILOMETERS_PER_DEGREE = 111;

    private final Random random;
    private final double longitude;
    private final double latitude;
    private final double spreadDegrees;

    GeoArguments(Random random) {
        this.random = random;
        this.longitude = random.nextInt(3) == 0 ? 180 : random.nextDouble(-180, 180);
        this.latitude = random.nextDouble(-85, 85);
        this.spreadDegrees = Math.pow(10, random.nextInt(-2, 2));
    }

    /// Returns a random argument of the given kind. A word that is not a kind is returned unchanged.
    String draw(String kind) {
        return switch (kind) {
            case "geo" -> "geo" + random.nextInt(2);
            case "east" ->
                Double.toString(Math.IEEEremainder(longitude + random.nextDouble(-1, 1) * spreadDegrees, 360));
            case "north" -> Double.toString(latitude + random.nextDouble(-1, 1) * spreadDegrees);
            case "limit" -> one("0", "180", "-180", "85.05112878", "-85.05112878", "inf", "x");
            case "reach" ->
                random.nextInt(10) == 0
                        ? one("0", "-1", "x")
                        : Double.toString(random.nextDouble() * spreadDegrees * KILOMETERS_PER_DEGREE);
            case "length" -> one("km", "km", "KM", "mi", "mi", "m", "ft", "yd");
            case "with" -> one("WITHDIST", "WITHHASH", "WITHCOORD");
            case "order" -> one("ASC", "DESC");
            default -> kind;
        };
    }

    private String one(String... of) {
        return of[random.nextInt(of.length)];
    }
}
