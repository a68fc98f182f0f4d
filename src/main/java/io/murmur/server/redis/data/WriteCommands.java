package io.murmur.server.redis.data;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import org.jspecify.annotations.Nullable;

/// `SET` and other plain writes. They carry no causal context, so each supersedes all writes that were acknowledged
/// before. Their operation ids are created by the server.
final class WriteCommands {

    private static final Reply ONE_WINNER = new Reply.Failure(
            "NOTSUPPORTED",
            "SET with NX, XX, GET or IFEQ needs a key of a namespace with protocol = raft or paxos: only one client"
                    + " may win. KV.SET with the CONTEXT of KV.GET shows concurrent writes. Nothing was written.");
    private static final NameTable<Reply> REFUSED_OPTIONS = new NameTable<>(16);

    static {
        for (String option : new String[] {"NX", "XX", "GET", "IFEQ", "IFNE", "IFDEQ", "IFDNE"}) {
            REFUSED_OPTIONS.put(option, ONE_WINNER);
        }
    }

    private final DataSupplies supplies;

    WriteCommands(DataSupplies supplies) {
        this.supplies = supplies;
    }

    void set(Call call) {
        Request request = call.request();
        Options options = new Options(request);
        if (options.refusal != null) {
            call.answer(options.refusal);
        } else {
            write(call, 2, options.expiry);
        }
    }

    void setEx(Call call) {
        write(call, 3, supplies.expiryOptions().ofWrite(call.request(), 2, ExpiryOptions.Unit.EX));
    }

    void psetEx(Call call) {
        write(call, 3, supplies.expiryOptions().ofWrite(call.request(), 2, ExpiryOptions.Unit.PX));
    }

    private void write(Call call, int valueAt, long end) {
        Key key = supplies.arguments().key(call, 1);
        call.submit(
                supplies.put(key, new Mutation.Set(Arguments.value(call.request(), valueAt), end)),
                outcome -> call.answer(outcome instanceof Outcome.Written ? Replies.OK : FailureReplies.of(outcome)));
    }

    /// The options of `SET`: at most one expiry. Options that Murmur does not support are refused.
    private final class Options {

        private long expiry = Lifetime.PLAIN;
        private @Nullable Reply refusal;

        Options(Request request) {
            int at = 3;
            while (at < request.size()) {
                ExpiryOptions.Unit unit = ExpiryOptions.unitAt(request, at);
                Reply refused = REFUSED_OPTIONS.get(request.at(at));
                boolean isKept = request.is(at, "KEEPTTL");
                if (refused != null) {
                    refusal = supplies.withNamespace(refused, request, 1);
                } else if (expiry == Lifetime.PLAIN && isKept) {
                    expiry = Lifetime.KEPT;
                } else if (expiry == Lifetime.PLAIN && unit != null && at + 1 < request.size()) {
                    at++;
                    expiry = supplies.expiryOptions().ofWrite(request, at, unit);
                } else {
                    throw Arguments.syntaxError();
                }
                at++;
            }
        }
    }

    void mset(Call call) {
        Request request = call.request();
        if (request.size() % 2 == 0) {
            throw new MalformedBytes("wrong number of arguments for 'mset' command");
        }
        ClientOperation[] writes = new ClientOperation[request.size() / 2];
        for (int i = 0; i < writes.length; i++) {
            writes[i] = plain(supplies.arguments().key(call, 1 + 2 * i), Arguments.value(request, 2 + 2 * i));
        }
        submitAll(writes, new Gathering(call, writes.length, false));
    }

    void delete(Call call) {
        Request request = call.request();
        ClientOperation[] writes = new ClientOperation[request.size() - 1];
        for (int i = 0; i < writes.length; i++) {
            writes[i] = plain(supplies.arguments().key(call, i + 1), null);
        }
        submitAll(writes, new Gathering(call, writes.length, true));
    }

    private static void submitAll(ClientOperation[] writes, Gathering gathering) {
        for (ClientOperation write : writes) {
            gathering.call.submit(write, gathering::add);
        }
    }

    private ClientOperation plain(Key key, @Nullable Value value) {
        return supplies.put(key, Mutation.of(value, Lifetime.PLAIN));
    }

    /// Collects the outcomes of all writes of one command. The reply says that all succeeded, that none was
    /// executed, or that it is unknown which were.
    private static final class Gathering {

        private final Call call;
        private final boolean counts;
        private int waiting;
        private int written;
        private long existed;
        private @Nullable Outcome failed;

        Gathering(Call call, int count, boolean counts) {
            this.call = call;
            this.counts = counts;
            this.waiting = count;
        }

        void add(Outcome outcome) {
            if (outcome instanceof Outcome.Written done) {
                written++;
                existed += done.existed() ? 1 : 0;
            } else if (failed == null || isUnknown(outcome)) {
                failed = outcome;
            }
            waiting--;
            if (waiting == 0) {
                call.answer(reply());
            }
        }

        private Reply reply() {
            if (failed == null) {
                return counts ? Reply.number(existed) : Replies.OK;
            }
            return written > 0 ? FailureReplies.ofSome() : FailureReplies.of(failed);
        }

        private static boolean isUnknown(Outcome outcome) {
            return outcome instanceof Outcome.Failed(var failure) && failure == Failure.UNKNOWN;
        }
    }
}
