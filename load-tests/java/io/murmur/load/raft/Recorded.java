package io.murmur.load.raft;

import io.murmur.linear.Operation;

/// An operation of a history, with the keys that it concerned.
record Recorded(KeyFamily family, Operation operation) {}
