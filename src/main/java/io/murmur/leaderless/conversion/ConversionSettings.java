package io.murmur.leaderless.conversion;

import io.murmur.leaderless.rows.RowLimits;

/// The settings of [Conversions].
///
/// @param headElements see [RowLimits#headElements]
/// @param pauseMillis the time for which copies stay unsealed. A delete with an earlier history, such as that of a
///     `RENAME`, is refused after it
public record ConversionSettings(int headElements, long pauseMillis) {
    public static final ConversionSettings DEFAULT = of(RowLimits.DEFAULT);

    public static ConversionSettings of(RowLimits rows) {
        return new ConversionSettings(rows.headElements(), 5_000);
    }
}
