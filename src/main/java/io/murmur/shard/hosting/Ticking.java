package io.murmur.shard.hosting;

/// Receives the shard's timer ticks for as long as it needs them.
interface Ticking {

    boolean needsTicks();

    void tick();
}
