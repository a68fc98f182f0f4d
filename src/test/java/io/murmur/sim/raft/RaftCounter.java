package io.murmur.sim.raft;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.World;
import java.util.List;
import java.util.SplittableRandom;

/// A client that increments a key without `INCR`. It watches the key, reads it, and writes the next number unless
/// another client has changed the key. Occasionally it also writes a key that expires and is never read.
final class RaftCounter implements RaftWaiter {

    static final String KEY = "optimistic";
    static final String EXPIRING = "expiring";
    private static final int TIMEOUT_MILLIS = 2_000;

    private final RaftWorkload workload;
    private final SplittableRandom random;
    private long waitsFor;
    private long version;
    private boolean isWatching;
    private boolean isWriting;
    private int counted;
    private int unknown;

    RaftCounter(RaftWorkload workload) {
        this.workload = workload;
        this.random = workload.world().stream();
        begin();
    }

    private void begin() {
        if (!workload.isOver()) {
            isWatching = true;
            isWriting = false;
            send(false, List.of(), "WATCH", KEY);
            // A node that has stopped sends no reply.
            long id = waitsFor;
            workload.world().after(2 * TIMEOUT_MILLIS * World.MILLI, () -> {
                if (waitsFor == id) {
                    gaveUp(id, true);
                }
            });
        }
    }

    private void send(boolean isTransaction, List<Watched> watched, String... command) {
        waitsFor = workload.nextNumber();
        workload.waits(waitsFor, this);
        int node = random.nextInt(workload.nodes());
        var call = new GroupRequest(
                waitsFor, waitsFor, 0, GroupOperation.of(isTransaction, watched, List.of(Request.of(command))));
        if (workload.processOf(node) > 0) {
            workload.call(node, call, TIMEOUT_MILLIS);
        }
    }

    @Override
    public void answered(long id, Reply reply) {
        if (id != waitsFor) {
            return;
        }
        if (isWatching) {
            isWatching = false;
            version = ((Reply.Int) ((Reply.Array) reply).elements().getFirst()).value();
            send(false, List.of(), "GET", KEY);
        } else if (!isWriting) {
            isWriting = true;
            long next = reply.equals(Replies.NULL) ? 1 : 1 + Long.parseLong(reply.toString());
            send(true, List.of(new Watched(Key.of(KEY), version)), "SET", KEY, Long.toString(next));
        } else {
            counted += reply.equals(Replies.NULL_ARRAY) ? 0 : 1;
            again();
        }
    }

    @Override
    public void gaveUp(long id, boolean mayHaveRun) {
        if (id == waitsFor) {
            unknown += isWriting ? 1 : 0;
            again();
        }
    }

    private void again() {
        waitsFor = 0;
        int node = random.nextInt(workload.nodes());
        if (workload.processOf(node) > 0 && !workload.isOver()) {
            long id = workload.nextNumber();
            Request write = Request.of("SET", EXPIRING + random.nextInt(5), "v", "PX", "200");
            workload.call(node, new GroupRequest(id, id, 0, new GroupOperation.Command(write)), 200);
        }
        workload.world().after(random.nextLong(50 * World.MILLI), this::begin);
    }

    /// Returns the number of increments that certainly took effect.
    int counted() {
        return counted;
    }

    /// Returns the number of additional increments that may have taken effect.
    int unknown() {
        return unknown + (isWriting && waitsFor != 0 ? 1 : 0);
    }
}
