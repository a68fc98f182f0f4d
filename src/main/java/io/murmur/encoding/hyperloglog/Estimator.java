package io.murmur.encoding.hyperloglog;

/// Estimates the cardinality from the registers (Ertl 2017, algorithm 6). The algorithm needs no tables and no
/// thresholds between small and large cardinalities.
final class Estimator {

    /// The constant 1 / (2 ln 2).
    private static final double ALPHA = 0.7213475204444817;

    private static final int HASH_BITS_AFTER_INDEX = HyperLogLog.VALUE_MAX - 1;

    private Estimator() {}

    static long estimate(byte[] registers) {
        int[] histogram = new int[HyperLogLog.VALUE_MAX + 1];
        for (byte register : registers) {
            histogram[register]++;
        }
        // The names m, z, sigma and tau are those of the paper.
        double m = HyperLogLog.REGISTERS;
        double z = m * tau((m - histogram[HASH_BITS_AFTER_INDEX + 1]) / m);
        for (int value = HASH_BITS_AFTER_INDEX; value >= 1; value--) {
            z = (z + histogram[value]) * 0.5;
        }
        z += m * sigma(histogram[0] / m);
        return Math.round(ALPHA * m * m / z);
    }

    /// Computes the correction for registers that are still zero. The series is summed until it stops changing.
    private static double sigma(double fraction) {
        if (fraction == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double x = fraction;
        double y = 1;
        double z = x;
        double previousZ;
        do {
            x *= x;
            previousZ = z;
            z += x * y;
            y += y;
        } while (previousZ != z);
        return z;
    }

    /// Computes the correction for registers that have the greatest value. The series is summed until it stops
    /// changing.
    private static double tau(double fraction) {
        if (fraction == 0 || fraction == 1) {
            return 0;
        }
        double x = fraction;
        double y = 1;
        double z = 1 - x;
        double previousZ;
        do {
            x = Math.sqrt(x);
            previousZ = z;
            y *= 0.5;
            z -= (1 - x) * (1 - x) * y;
        } while (previousZ != z);
        return z / 3;
    }
}
