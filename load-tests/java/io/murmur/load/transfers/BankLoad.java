package io.murmur.load.transfers;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.target.Target;
import java.net.InetSocketAddress;
import java.util.List;

/// Presents one shape of transfer in one bank to the generator as a store.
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
        // Several loads share the servers.
    }
}
