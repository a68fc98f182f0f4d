package io.murmur.load.faults;

import io.murmur.lab.linear.Operation;

/// An operation of a history, with the family of the keys that it used.
record Recorded(KeyFamily family, Operation operation) {}
