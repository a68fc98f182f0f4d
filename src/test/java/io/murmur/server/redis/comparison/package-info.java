/// Compares Murmur with a real Redis, command by command. The entry classes are `GeneratedComparisonTest` and
/// `LeaderlessComparisonTest`.
///
/// `Syntax` reads the commands and their arguments from Redis. `Forms` and `Variants` turn them into valid and invalid
/// requests, with the values of `Samples`. A `Trial` sends one variant in one `Way`. `UndefinedParts` removes what
/// two runs of Redis would not agree on either. `RedisDifferences` must list every difference that is left.
@NullMarked
package io.murmur.server.redis.comparison;

import org.jspecify.annotations.NullMarked;
