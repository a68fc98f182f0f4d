package io.murmur.sim.execution;

import java.math.BigDecimal;

/// The number in a cell, which shows the writes that it consists of.
///
/// - The n-th increment of a cell adds 3^n * 10,000. So digit n in base 3 says whether it counts not at all, once or
///   twice.
/// - A fractional increment adds another 0.5.
/// - A written value is 50 times its token.
///
/// All such sums are exact as decimals and as doubles.
public record Tally(BigDecimal number) {

    /// The number of increments that a cell can tell apart.
    public static final int DIGITS = 22;

    /// The exclusive upper bound of tokens.
    static final int TOKENS = 200;

    /// The value of a member of a set or a HyperLogLog.
    public static final Tally MEMBER = new Tally(BigDecimal.ZERO);

    private static final long TOKEN_UNIT = 50;
    private static final long DIGIT_UNIT = TOKEN_UNIT * TOKENS;
    private static final BigDecimal HALF = new BigDecimal("0.5");

    public static BigDecimal amountOf(Action.Add add) {
        return BigDecimal.valueOf(unitOf(add.digit())).add(add.isFractional() ? HALF : BigDecimal.ZERO);
    }

    public static long valueOf(int token) {
        return TOKEN_UNIT * token;
    }

    private static long unitOf(int digit) {
        return DIGIT_UNIT * Math.powExact(3L, digit);
    }

    /// Returns how often an increment counts.
    public int timesOf(Action.Add add) {
        return (int) (number.longValue() / unitOf(add.digit()) % 3);
    }

    /// Returns the token of the value to which the increments are added, or 0 if there is none.
    public int token() {
        return (int) (number.longValue() % DIGIT_UNIT / TOKEN_UNIT);
    }

    @Override
    public String toString() {
        return number.toPlainString();
    }
}
