package io.murmur.sim.spec;

import java.util.Collections;
import java.util.SortedMap;

/// All that a reader sees of one key.
///
/// @param type the reply of `TYPE`, or [#HYPERLOGLOG]
/// @param entries the values by the names of their elements. A string or a list is one entry with an empty name
/// @param expiresAt the time that `PEXPIRETIME` shows, or [#NEVER]
/// @param fieldsExpireAt the times of the hash fields that have one
record View(String type, SortedMap<String, String> entries, long expiresAt, SortedMap<String, Long> fieldsExpireAt) {
    static final long NEVER = Long.MAX_VALUE;
    static final String HYPERLOGLOG = "hyperloglog";
    static final View ABSENT = new View("none", Collections.emptySortedMap(), NEVER, Collections.emptySortedMap());

    boolean exists() {
        return !equals(ABSENT);
    }

    /// Names the most important way in which this view differs from the expected one.
    String differenceFrom(View expected) {
        if (exists() != expected.exists()) {
            return exists() ? "key exists" : "key is missing";
        } else if (!type.equals(expected.type)) {
            return "wrong type";
        } else if (!entries.keySet().containsAll(expected.entries.keySet())) {
            return "element is missing";
        } else if (!entries.equals(expected.entries)) {
            return entries.size() > expected.entries.size() ? "extra element" : "wrong value";
        } else if (expiresAt != expected.expiresAt) {
            return expiresAt < expected.expiresAt ? "expires early" : "expires late";
        }
        return "wrong time of a field";
    }

    @Override
    public String toString() {
        return type
                + (exists() ? " " + entries.getOrDefault("", entries.toString()) : "")
                + (expiresAt == NEVER ? "" : " until " + expiresAt)
                + (fieldsExpireAt.isEmpty() ? "" : " fields until " + fieldsExpireAt);
    }
}
