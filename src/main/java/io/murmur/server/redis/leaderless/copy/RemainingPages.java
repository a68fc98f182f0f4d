package io.murmur.server.redis.leaderless.copy;

import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.leaderless.data.ContentReader;
import io.murmur.server.redis.leaderless.data.DataDependencies;

/// Adds the further pages of a large collection to its copy, after the first page has been written. It fails if the
/// source is replaced meanwhile, or if the copy is deleted or evicted.
record RemainingPages(
        Call call, DataDependencies dependencies, Key source, ContentPage first, Key target, Runnable onDone)
        implements Runnable {
    private static final Reply PARTLY_COPIED = new Reply.Failure(
            "UNKNOWN",
            "the target key may have only some of the elements; the source is unchanged. Delete the target, and retry");

    @Override
    public void run() {
        read(first.next());
    }

    private void read(long cursor) {
        if (cursor == 0) {
            onDone.run();
        } else if (call.renewTimeout()) {
            ContentReader.ofPages(call, dependencies, 0)
                    .read(source, cursor, (page, _) -> write(page), _ -> call.answer(PARTLY_COPIED));
        } else {
            call.answer(PARTLY_COPIED);
        }
    }

    private void write(ContentPage page) {
        call.setRetainedBytes(0);
        KeyContent elements = page.content();
        if (!page.continues(first)) {
            call.answer(PARTLY_COPIED);
        } else if (elements == null) {
            read(page.next());
        } else {
            call.submit(
                    dependencies.newWrite(
                            target, new WriteContent(elements.content(), elements.expiry()), CausalPast.EMPTY),
                    outcome -> onWritten(outcome, page.next()));
        }
    }

    private void onWritten(Outcome outcome, long next) {
        if (outcome instanceof Outcome.Written written && written.existed()) {
            read(next);
        } else {
            call.answer(PARTLY_COPIED);
        }
    }
}
