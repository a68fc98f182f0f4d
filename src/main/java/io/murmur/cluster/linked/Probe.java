package io.murmur.cluster.linked;

/// What a cluster says of itself before it is linked.
public record Probe(Greeting greeting, Content content) {}
