package io.murmur.load.transfers;

import io.murmur.load.codec.Codec;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The accounts in a running store, with one method of transferring between them. A bank does not start or stop the
/// store.
interface Bank {

    long OPENING_BALANCE = 1_000_000;

    String name();

    Target store();

    /// Returns the addresses, which are assigned to connections round-robin.
    List<InetSocketAddress> addresses();

    /// Creates the codec of a new connection. Each request is a transfer between the accounts from `draw`.
    Codec codec(InetSocketAddress address, Supplier<int[]> draw);

    /// Gives all accounts the opening balance.
    void open(int accounts) throws IOException;

    /// Reads the balances of all accounts that exist.
    List<Long> balances(int accounts) throws IOException;

    /// Returns the numbers of all accounts, in batches.
    static List<int[]> batches(int accounts, int size) {
        return IntStream.iterate(0, from -> from < accounts, from -> from + size)
                .mapToObj(from ->
                        IntStream.range(from, Math.min(accounts, from + size)).toArray())
                .toList();
    }
}
