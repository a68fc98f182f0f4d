package io.murmur.backup.export;

import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Reads the pages of several parts of a namespace at once, for a move of keys. The keys arrive in no particular order.
///
/// @param pages retries a page that has failed
record InterleavedReader(PagedReader pages, String namespace, MoveReads reads, ReadThrottle throttle) {

    /// @param hash the key hash at which the page starts
    private record Page(int part, long hash) {}

    private record Started(Page page, Future<Reply> reply) {}

    void read(KeySink sink) throws IOException, CommandFailed, InterruptedException {
        Deque<Page> waiting = new ArrayDeque<>(IntStream.range(0, pages.partCount())
                .mapToObj(part -> new Page(part, 0))
                .toList());
        Deque<Started> started = new ArrayDeque<>();
        double partsDone = 0;
        while (!waiting.isEmpty() || !started.isEmpty()) {
            throttle.beforePage(namespace, partsDone / pages.partCount());
            while (!waiting.isEmpty() && started.size() < reads.requestsAtOnce()) {
                started.add(start(waiting.remove()));
            }
            Page page = started.element().page();
            Reply reply = MoveReads.await(started.remove().reply());
            List<Reply> fields =
                    Resp.elements(reply instanceof Reply.Failure ? pages.page(page.part(), page.hash()) : reply);
            pages.addAll(Resp.elements(fields.get(1)), page.part(), key -> {
                reads.onRead(key);
                sink.add(key);
            });
            double shareDone = 1;
            if (fields.getFirst() instanceof Reply.Int(var next)) {
                waiting.addFirst(new Page(page.part(), next));
                shareDone = ReadThrottle.shareBefore(next);
            }
            partsDone += shareDone - ReadThrottle.shareBefore(page.hash());
        }
    }

    private Started start(Page page) {
        long part = pages.numberOf(page.part());
        return new Started(
                page, reads.start(List.of("KV.BACKUP", "KEYS", namespace, part, page.hash(), 0, reads.keysAtOnce())));
    }
}
