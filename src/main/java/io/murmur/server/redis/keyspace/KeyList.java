package io.murmur.server.redis.keyspace;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.MatchLimit;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ShownCluster;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.ArrayList;
import java.util.List;

/// Executes `KEYS`, which returns a whole scan in one reply. The command fails if the reply gets too large or the
/// scan takes too long.
final class KeyList implements KeyWalk.Visitor {

    private static final int PAGE_KEYS = 500;
    private static final int KEYS_MAX = 100_000;
    private static final long BYTES_MAX = 8 << 20;
    private static final int OVERHEAD_BYTES_PER_KEY = 32;
    private static final Reply TOO_MANY_KEYS =
            Reply.error("more than " + KEYS_MAX + " keys match, or 8 MiB of them; use SCAN with MATCH instead");
    private static final Reply TOO_SLOW = new Reply.Failure(
            "TRYAGAIN", "there are too many keys to check before the timeout; use SCAN with MATCH instead");

    private final Call call;
    private final KeyWalk walk;
    private final GlobPattern pattern;
    private final List<Reply> matchingKeys = new ArrayList<>();
    private long replyBytes;

    KeyList(Call call, ShownCluster cluster) {
        this.call = call;
        this.walk = new KeyWalk(call, cluster, this, ScanCursor.START);
        this.pattern = new GlobPattern(call.request().bytesAt(1));
    }

    void begin() {
        walk.proceed();
    }

    @Override
    public void onKeys(List<Key> keys) {
        // Bounds the work of matching, because a glob pattern can be very expensive.
        MatchLimit limit = new MatchLimit();
        for (Key key : keys) {
            byte[] name = key.name();
            if (pattern.matches(name, limit)) {
                matchingKeys.add(Reply.bulk(name));
                replyBytes += OVERHEAD_BYTES_PER_KEY + name.length;
            }
        }
        call.setRetainedBytes(replyBytes);
    }

    private boolean exceedsLimit() {
        return matchingKeys.size() > KEYS_MAX || replyBytes > BYTES_MAX;
    }

    @Override
    public int keysWanted() {
        return exceedsLimit() ? 0 : PAGE_KEYS;
    }

    @Override
    public void onStopped() {
        call.answer(exceedsLimit() ? TOO_MANY_KEYS : new Reply.Array(matchingKeys));
    }

    @Override
    public void onFailure(Outcome outcome) {
        boolean hasTimedOut = outcome instanceof Outcome.Failed(var failure) && failure == Failure.TRY_AGAIN;
        call.answer(hasTimedOut ? TOO_SLOW : FailureReplies.of(outcome));
    }
}
