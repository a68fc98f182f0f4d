package io.murmur.sim.spec;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// An `HMGET` of fields that all writes change alike, and only by positive numbers.
///
/// @param reply the reply as [OneRedis#textOf] gives it
record GroupRead(List<String> fields, String reply) {
    private static final String HIDDEN = "nil";

    /// Returns whether all fields are equal, except that those in `lacking` may all be hidden, or all be equally low.
    ///
    /// @param lacking the fields whose deleted sums the replica that was read did not have
    boolean isWholeExcept(Set<String> lacking) {
        List<String> values = List.of(reply.split(" ", -1));
        if (values.size() != fields.size()) {
            return false;
        }
        List<Long> complete = distinct(values, lacking, false);
        List<Long> incomplete = distinct(values, lacking, true);
        return complete.size() <= 1
                && incomplete.size() <= 1
                && complete.stream().allMatch(right -> incomplete.stream().allMatch(shown -> shown <= right));
    }

    /// A hidden field counts as lower than any number.
    private List<Long> distinct(List<String> values, Set<String> lacking, boolean lacks) {
        return IntStream.range(0, fields.size())
                .filter(index -> lacking.contains(fields.get(index)) == lacks)
                .mapToObj(values::get)
                .map(value -> value.equals(HIDDEN) ? Long.MIN_VALUE : Long.parseLong(value))
                .distinct()
                .toList();
    }
}
