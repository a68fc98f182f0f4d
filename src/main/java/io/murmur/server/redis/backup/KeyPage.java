package io.murmur.server.redis.backup;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.group.MergedPages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Builds the reply to `KV.BACKUP KEYS`. It lists one page of keys from one partition of a leaderless or `paxos`
/// namespace, across all databases, and reads each key. Used only on the connection's event loop.
final class KeyPage {

    private static final int LISTED_KEYS_MAX = 500;
    private static final int PAGE_BYTES_TARGET = 256 << 10;

    /// Lists and reads keys. Leaderless and `paxos` namespaces each have their own implementation.
    interface Source {

        /// Lists up to `limit` keys from `fromHash` on, and passes an [Outcome.Listed] or a failure to `onDone`.
        void list(int database, long fromHash, int limit, Consumer<Outcome> onDone);

        /// Returns whether a listed key belongs to the namespace that is being read.
        boolean includes(Key key);

        /// Reads a key. The result completes with the key in the format of [KeyPage#replyOf], with nil if the key
        /// does not exist, or with an error.
        CompletableFuture<Reply> read(Key key);
    }

    private final Call call;
    private final Source source;
    private final int concurrentReadsMax;
    private final List<Reply> keyReplies = new ArrayList<>();
    private long replyBytes;

    KeyPage(Call call, Source source, int concurrentReadsMax) {
        this.call = call;
        this.source = source;
        this.concurrentReadsMax = concurrentReadsMax;
    }

    /// The expiry times of the siblings follow only if they differ from that of the payload.
    static Reply replyOf(DumpedKey dumped) {
        List<Reply> fields = new ArrayList<>(List.of(
                Reply.bulk(dumped.key().bytes()),
                Reply.number(dumped.expiresAt()),
                Reply.bulk(dumped.payload().bytes()),
                new Reply.Array(dumped.siblings().stream()
                        .map(sibling -> Reply.bulk(sibling.bytes()))
                        .toList())));
        if (dumped.hasSeveralExpiries()) {
            fields.add(new Reply.Array(
                    dumped.siblingExpiries().stream().<Reply>map(Reply::number).toList()));
        }
        return new Reply.Array(fields);
    }

    /// Reads the page and replies with two elements: the hash at which the next page starts (nil after the last
    /// page), and the keys in ascending order.
    void readAndReply(int databases, long fromHash) {
        MergedPages pages = new MergedPages(databases, outcome -> {
            if (outcome instanceof Outcome.Listed(var keys, var nextPageHash, var isLast, _)) {
                read(
                        keys.stream().filter(source::includes).toList(),
                        isLast ? Replies.NULL : Reply.number(nextPageHash));
            } else {
                call.answer(FailureReplies.of(outcome));
            }
        });
        for (int database = 0; database < databases; database++) {
            source.list(database, fromHash, LISTED_KEYS_MAX, pages::add);
        }
    }

    /// Reads the keys batch by batch. If the page fills up first, the next page starts at the first unread key.
    private void read(List<Key> keys, Reply nextPageHash) {
        if (keys.isEmpty() || replyBytes >= PAGE_BYTES_TARGET || !call.renewTimeout()) {
            Reply resumeHash =
                    keys.isEmpty() ? nextPageHash : Reply.number(keys.getFirst().hash());
            call.answer(Reply.array(resumeHash, new Reply.Array(keyReplies)));
            return;
        }
        // The next page starts at a hash, so keys with the same hash must be in the same page.
        int batchSize = Math.min(concurrentReadsMax, keys.size());
        while (batchSize < keys.size()
                && keys.get(batchSize).hash() == keys.get(batchSize - 1).hash()) {
            batchSize++;
        }
        List<Key> remainingKeys = keys.subList(batchSize, keys.size());
        call.await(
                GroupQueries.allOf(
                        keys.subList(0, batchSize).stream().map(source::read).toList()),
                reply -> {
                    if (reply instanceof Reply.Array(var read)) {
                        // Skip the nil replies of keys that were deleted after they were listed.
                        read.stream().filter(Reply.Array.class::isInstance).forEach(keyReplies::add);
                        replyBytes += Replies.estimateBytes(reply);
                        call.setRetainedBytes(replyBytes);
                        read(remainingKeys, nextPageHash);
                    } else {
                        call.answer(reply);
                    }
                });
    }
}
