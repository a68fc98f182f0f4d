package io.murmur.load.transfers;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.GrpcCalls;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Accounts in etcd.
///
/// @param isBlind whether the clients only overwrite separate keys, without reading or comparing them
record EtcdBank(Target store, boolean isBlind) implements Bank {

    static final String NAME = "etcd";

    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int BUFFER_BYTES = 64 * 1024;
    /// The number of operations per transaction. etcd allows at most 128.
    private static final int BATCH = 100;

    @Override
    public String name() {
        return isBlind ? "etcd, blind writes" : NAME;
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return store.addresses();
    }

    @Override
    public Codec codec(InetSocketAddress address, Supplier<int[]> draw) {
        return new EtcdTransfers(callsTo(address), draw, isBlind);
    }

    private static GrpcCalls callsTo(InetSocketAddress address) {
        return new GrpcCalls(address.getHostString() + ":" + address.getPort());
    }

    @Override
    public void open(int accounts) throws IOException {
        callForEach(accounts, (txn, key) -> txn.write(key, OPENING_BALANCE), _ -> {});
    }

    @Override
    public List<Long> balances(int accounts) throws IOException {
        List<Long> balances = new ArrayList<>();
        callForEach(
                accounts,
                EtcdTxn::read,
                answer -> EtcdTxn.accounts(answer).forEach(one -> balances.add(one.balance())));
        return balances;
    }

    /// Runs one transaction for each batch.
    private void callForEach(int accounts, BiConsumer<EtcdTxn, String> operation, Consumer<ByteBuffer> answers)
            throws IOException {
        GrpcCalls calls = callsTo(addresses().getFirst());
        ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES).flip();
        ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
        try (Socket socket = new Socket()) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(addresses().getFirst(), TIMEOUT_MILLIS);
            calls.open(out);
            for (int[] batch : Bank.batches(accounts, BATCH)) {
                EtcdTxn txn = new EtcdTxn();
                Arrays.stream(batch).forEach(account -> operation.accept(txn, EtcdTransfers.keyOf(account, isBlind)));
                txn.send(calls, out);
                while (!calls.advance(in, out)) {
                    exchange(socket, in, out);
                }
                ByteBuffer answer = calls.answer();
                if (answer == null) {
                    throw new IOException("etcd refused a transaction");
                }
                answers.accept(answer);
            }
        }
    }

    private static void exchange(Socket socket, ByteBuffer in, ByteBuffer out) throws IOException {
        socket.getOutputStream().write(out.array(), out.arrayOffset(), out.position());
        out.clear();
        in.compact();
        int bytes = socket.getInputStream().read(in.array(), in.arrayOffset() + in.position(), in.remaining());
        if (bytes < 0) {
            throw new IOException("etcd closed the connection");
        }
        in.position(in.position() + bytes).flip();
    }
}
