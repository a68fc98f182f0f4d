package io.murmur.client.data;

import java.util.List;
import java.util.stream.Stream;

/// Builds the immutable lists of words that option objects hold.
final class Options {
    private Options() {}

    static List<Object> with(List<Object> words, Object... more) {
        return Stream.concat(words.stream(), List.of(more).stream()).toList();
    }
}
