package io.murmur.engine.geo;

import io.murmur.engine.collection.Ranks;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import io.murmur.resp.Request;
import java.util.List;
import java.util.TreeSet;

/// The circle or box of a geo search. Its size is given as the distance from the centre to the eastern and northern
/// edges.
record Area(boolean isBox, double eastMeters, double northMeters, LengthUnit unit) {
    /// Limits the number of grid cells across the area. More cells match the area more closely, but each cell costs
    /// two lookups in the tree.
    private static final int CELLS_ACROSS_MAX = 4;

    /// A margin around the area that compensates for rounding errors.
    private static final double MARGIN_DEGREES = 1e-5;

    /// Parses the arguments `radius unit`, starting at `index`.
    static Area parseCircle(Request request, int index) {
        double radius = Reals.parse(request.bytesAt(index), "need numeric radius");
        if (radius < 0) {
            throw new CommandError("radius cannot be negative");
        }
        LengthUnit unit = LengthUnit.parse(request, index + 1);
        return new Area(false, radius * unit.meters, radius * unit.meters, unit);
    }

    /// Parses the arguments `width height unit`, starting at `index`.
    static Area parseBox(Request request, int index) {
        double width = Reals.parse(request.bytesAt(index), "need numeric width");
        double height = Reals.parse(request.bytesAt(index + 1), "need numeric height");
        if (width < 0 || height < 0) {
            throw new CommandError("height or width cannot be negative");
        }
        LengthUnit unit = LengthUnit.parse(request, index + 2);
        return new Area(true, width * unit.meters / 2, height * unit.meters / 2, unit);
    }

    boolean contains(Position centre, Position point) {
        if (!isBox) {
            return centre.metersTo(point) <= eastMeters;
        }
        Position corner = new Position(centre.longitude(), point.latitude());
        return centre.metersTo(corner) <= northMeters && corner.metersTo(point) <= eastMeters;
    }

    /// Covers the area with a few grid cells, and returns the ranks of the places in each cell, in ascending order.
    List<Ranks> candidateRanks(Position centre, Ranking places) {
        double halfHeightDegrees = Math.toDegrees(northMeters / Position.EARTH_RADIUS_METERS) + MARGIN_DEGREES;
        double south = Math.max(centre.latitude() - halfHeightDegrees, -Position.LATITUDE_MAX);
        double north = Math.min(centre.latitude() + halfHeightDegrees, Position.LATITUDE_MAX);
        // A distance spans the most degrees of longitude at the latitude that is nearest to a pole.
        double halfWidthDegrees = degreesEastAt(Math.max(-south, north));
        long left = Position.cellOf(centre.longitude() - halfWidthDegrees, Position.LONGITUDE_MAX);
        long right = Position.cellOf(centre.longitude() + halfWidthDegrees, Position.LONGITUDE_MAX);
        long bottom = Position.cellOf(south, Position.LATITUDE_MAX);
        long top = Position.cellOf(north, Position.LATITUDE_MAX);
        // The side of a search cell is a power of two, in cells of the finest grid. `x & -side` rounds down to a
        // multiple of it.
        long cellSide = 2 * Long.highestOneBit(Math.max(1, Math.max(right - left, top - bottom) / CELLS_ACROSS_MAX));
        long columns = 1L << Position.BITS_PER_COORDINATE;
        TreeSet<Long> cellStartHashes = new TreeSet<>();
        for (long column = left & -cellSide; column <= right; column += cellSide) {
            long wrappedColumn = Math.floorMod(column, columns);
            for (long row = bottom & -cellSide; row <= top; row += cellSide) {
                cellStartHashes.add(Position.hashOf(wrappedColumn, row));
                // Longitude 180 east has a grid column of its own, but is the same meridian as 180 west.
                cellStartHashes.add(Position.hashOf(wrappedColumn == 0 ? columns : wrappedColumn, row));
            }
        }
        // A search cell covers `side * side` consecutive geohashes, so its places have consecutive ranks.
        return cellStartHashes.stream()
                .map(start -> new Ranks(
                        places.countBelow(start.doubleValue(), false),
                        places.countBelow((double) (start + cellSide * cellSide), false)))
                .toList();
    }

    /// Converts the distance to the eastern edge into degrees of longitude at a latitude, by inverting the
    /// haversine formula.
    private double degreesEastAt(double latitude) {
        double sine = Math.sin(Math.min(eastMeters / Position.EARTH_RADIUS_METERS, Math.PI) / 2)
                / Math.cos(Math.toRadians(latitude));
        return Math.toDegrees(2 * Math.asin(Math.min(1, sine))) + MARGIN_DEGREES;
    }
}
