package io.murmur.backup.export;

import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/// Reads the pages of several parts of a namespace at once, for a move of keys. The keys arrive in no particular order.
final class InterleavedReader {

    /// @param hash the key hash at which the page starts
    private record Page(int part, long hash) {}

    private final PagedReader pages;
    private final String namespace;
    private final MoveReads reads;
    private final ReadThrottle throttle;
    private final Deque<Page> waiting = new ArrayDeque<>();
    private double partsDone;

    /// @param pages retries a page that has failed
    InterleavedReader(PagedReader pages, String namespace, MoveReads reads, ReadThrottle throttle) {
        this.pages = pages;
        this.namespace = namespace;
        this.reads = reads;
        this.throttle = throttle;
    }

    void read(KeySink sink) throws IOException, CommandFailed, InterruptedException {
        IntStream.range(0, pages.partCount()).forEach(part -> waiting.add(new Page(part, 0)));
        while (!waiting.isEmpty() || !reads.isIdle()) {
            throttle.beforePage(namespace, partsDone / pages.partCount());
            Page page = waiting.poll();
            if (page == null) {
                reads.receiveOldest();
            } else {
                long part = pages.numberOf(page.part());
                reads.send(
                        List.of("KV.BACKUP", "KEYS", namespace, part, page.hash(), 0, reads.keysAtOnce()),
                        reply -> onPage(page, reply, sink));
            }
        }
    }

    private void onPage(Page page, Reply reply, KeySink sink) throws IOException, CommandFailed, InterruptedException {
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
