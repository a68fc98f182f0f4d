package io.murmur.machine;

/// Marks messages between nodes or actors: immutable values without references to actors, sockets or threads.
public interface Message {}
