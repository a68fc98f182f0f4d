package io.murmur.load.transfers;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.GrpcCalls;
import io.murmur.load.codec.Operation;
import io.murmur.load.codec.Reply;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;

/// A codec for transfers in etcd, which has no increment operation. One transaction reads the accounts. A second
/// transaction writes them if their revisions are unchanged. Otherwise it returns the current balances, and is
/// retried with these.
///
/// This is the cheapest correct method. The first read need not be linearizable, because the comparison rejects stale
/// values.
final class EtcdTransfers implements Codec {

    private enum Phase {
        IDLE,
        READING,
        WRITING
    }

    private final GrpcCalls calls;
    private final Supplier<int[]> draw;
    private final boolean isBlind;
    private int[] accounts = {};
    private Phase phase = Phase.IDLE;

    /// @param isBlind whether to send only one transaction that overwrites keys, which is not a transfer
    EtcdTransfers(GrpcCalls calls, Supplier<int[]> draw, boolean isBlind) {
        this.calls = calls;
        this.draw = draw;
        this.isBlind = isBlind;
    }

    static String keyOf(int account, boolean isBlind) {
        return (isBlind ? "blind:" : "account:") + account;
    }

    @Override
    public void open(ByteBuffer out) {
        calls.open(out);
    }

    @Override
    public void encode(Operation operation, long key, ByteBuffer out) {
        accounts = draw.get();
        EtcdTxn txn = new EtcdTxn();
        for (int account : accounts) {
            if (isBlind) {
                txn.write(keyOf(account, true), Bank.OPENING_BALANCE);
            } else {
                txn.readLocally(keyOf(account, false));
            }
        }
        txn.send(calls, out);
        phase = isBlind ? Phase.WRITING : Phase.READING;
    }

    @Override
    public Reply decode(ByteBuffer in, ByteBuffer out) {
        if (!calls.advance(in, out) || phase == Phase.IDLE) {
            return Reply.PENDING;
        }
        Phase ended = phase;
        phase = Phase.IDLE;
        ByteBuffer answer = calls.answer();
        if (answer == null) {
            return Reply.REFUSED;
        }
        return ended == Phase.WRITING && EtcdTxn.hasSucceeded(answer)
                ? Reply.DONE
                : write(EtcdTxn.accounts(answer), out);
    }

    private Reply write(List<EtcdTxn.Account> read, ByteBuffer out) {
        if (read.size() != accounts.length) {
            return Reply.MISSING;
        }
        EtcdTxn txn = new EtcdTxn();
        for (int at = 0; at < accounts.length; at++) {
            String key = keyOf(accounts[at], false);
            txn.expect(key, read.get(at).revision());
            txn.write(key, read.get(at).balance() + Shape.gainAt(at));
            txn.readOnConflict(key);
        }
        txn.send(calls, out);
        phase = Phase.WRITING;
        return Reply.PENDING;
    }
}
