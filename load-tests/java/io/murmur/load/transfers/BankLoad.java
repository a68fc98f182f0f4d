package io.murmur.load.transfers;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.target.Target;
import java.net.InetSocketAddress;
import java.util.List;

/// Adapts a [Bank] and a [Shape] of transfer to the [Target] interface of the load generator.
record BankLoad(Bank bank, Shape shape, int accounts) implements Target {

    @Override
    public String name() {
        return bank.name();
    }

    @Override
    public String description() {
        return shape.title();
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return bank.addresses();
    }

    @Override
    public Codec codec(InetSocketAddress address, KeySpace space) {
        return bank.codec(address, () -> shape.draw(accounts));
    }

    @Override
    public List<Long> pids() {
        return bank.store().pids();
    }

    @Override
    public void close() {
        // The servers keep running, because several loads share them.
    }
}
