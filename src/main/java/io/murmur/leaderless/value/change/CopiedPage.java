package io.murmur.leaderless.value.change;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.version.Dot;
import org.jspecify.annotations.Nullable;

/// One page of a collection that replaces a key. Readers see no page before the last one.
///
/// @param content the elements, or null if the page has none
/// @param start the first event of the copy, or null for its first page
/// @param replaced the history of the key before the first page, which the last page supersedes
public record CopiedPage(
        KeyType type,
        @Nullable WriteContent content,
        @Nullable Dot start,
        CausalPast replaced,
        boolean isLast) {}
