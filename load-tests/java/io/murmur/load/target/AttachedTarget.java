package io.murmur.load.target;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.RespCodec;
import java.net.InetSocketAddress;
import java.util.List;

/// Redis-compatible servers that are already running. The load test neither starts nor stops them.
///
/// @param pids the servers' process ids, for measuring CPU time; empty if unknown
public record AttachedTarget(List<InetSocketAddress> addresses, List<Long> pids) implements Target {

    @Override
    public String name() {
        return "attached";
    }

    @Override
    public String description() {
        return "servers at " + addresses + ", plain SET and GET";
    }

    @Override
    public Codec codec(InetSocketAddress address, KeySpace space) {
        return new RespCodec(space, 0, 0);
    }

    @Override
    public void close() {
        // The servers keep running, since they were not started here.
    }
}
