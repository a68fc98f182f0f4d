package io.murmur.sim.spec;

/// A reply or a view that the specification does not allow.
///
/// @param kind a few words that are equal for similar faults
/// @param expected what the specification allows
record Mismatch(String kind, String expected) {
    static final String WRONG_REPLY = "wrong reply to ";
}
