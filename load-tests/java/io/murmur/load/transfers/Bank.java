package io.murmur.load.transfers;

import io.murmur.load.codec.Codec;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Accounts in a running store, and one way to transfer between them. It does not own the store.
interface Bank {

    long OPENING_BALANCE = 1_000_000;

    String name();

    Target store();

    /// The addresses for connections, which use them in turn.
    List<InetSocketAddress> addresses();

    /// Creates the codec of a new connection. Each request is a transfer between the accounts from `draw`.
    Codec codec(InetSocketAddress address, Supplier<int[]> draw);

    /// Gives all accounts the opening balance.
    void open(int accounts) throws IOException;

    /// Reads the balances of all accounts that exist.
    List<Long> balances(int accounts) throws IOException;

    /// The numbers of all accounts, in batches.
    static List<int[]> batches(int accounts, int size) {
        return IntStream.iterate(0, from -> from < accounts, from -> from + size)
                .mapToObj(from ->
                        IntStream.range(from, Math.min(accounts, from + size)).toArray())
                .toList();
    }
}
