package io.murmur.leaderless.conversion;

import io.murmur.leaderless.rows.RowLimits;

/// The settings of [Conversions].
///
/// @param headElements see [RowLimits#headElements]
/// @param pauseMillis how long the hidden copies of elements exist before a conversion seals them. Once they are
///     sealed, a delete whose history lacks them is refused, such as that of a `RENAME` that began earlier
public record ConversionSettings(int headElements, long pauseMillis) {
    public static final ConversionSettings DEFAULT = of(RowLimits.DEFAULT);

    public static ConversionSettings of(RowLimits rows) {
        return new ConversionSettings(rows.headElements(), 5_000);
    }
}
