package io.murmur.server.redis.link;

import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.XxHash64;
import io.murmur.cluster.linked.Content;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ClusterView;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.session.IncomingLink;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Handles the subcommands of `KV.LINK` (`src/main/java/io/murmur/server/redis/FORMATS.md`, "Links").
public final class LinkCommands {

    private static final Reply NEEDS_ALL_KEYS = new Reply.Failure(
            "NOPERM", "a link reads and writes all leaderless keys, so its user needs the rule allkeys");

    private final LinkService service;
    private final ClusterView cluster;

    public LinkCommands(LinkService service, ClusterView cluster) {
        this.service = service;
        this.cluster = cluster;
    }

    public void registerIn(CommandRegistry registry) {
        registry.serve("KV.LINK HELLO", CommandHandler.needingAllKeys(NEEDS_ALL_KEYS, this::hello))
                .serve("KV.LINK KEYS", CommandHandler.needingAllKeys(NEEDS_ALL_KEYS, this::keys))
                .serve("KV.LINK SOURCE", CommandHandler.needingAllKeys(NEEDS_ALL_KEYS, this::source))
                .serve("KV.LINK HEARTBEAT", CommandHandler.needingAllKeys(NEEDS_ALL_KEYS, this::heartbeat))
                .serve("KV.LINK DATA", CommandHandler.needingAllKeys(NEEDS_ALL_KEYS, this::data));
    }

    /// Returns the checksum by which `HELLO` names the greeting that the client has.
    public static long checksumOf(byte[] greeting) {
        return XxHash64.hash(greeting, 0, greeting.length, 0);
    }

    private void hello(Call call) {
        byte[] greeting = service.greeting();
        boolean isKnown = call.request().number(2) == checksumOf(greeting);
        call.answer(Reply.array(Reply.number(cluster.wallMillis()), Reply.bulk(isKnown ? new byte[0] : greeting)));
    }

    private void keys(Call call) {
        boolean isEver = call.request().size() == 3 && call.request().is(2, "EVER");
        if (call.request().size() > 2 && !isEver) {
            call.answer(Reply.error("syntax error: KV.LINK KEYS [EVER]"));
            return;
        }
        call.await(service.content(), content -> {
            boolean hasKeys = isEver ? content != Content.UNUSED : content == Content.KEYS;
            call.answer(Reply.number(hasKeys ? 1 : 0));
        });
    }

    private void source(Call call) {
        call.await(service.claimAsSource().thenApply(Reply::bulk).handle(LinkCommands::replyOf), call::answer);
    }

    private static Reply replyOf(@Nullable Reply greeting, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapper ? wrapper.getCause() : failure;
        return greeting != null ? greeting : Reply.error(String.valueOf(cause == null ? null : cause.getMessage()));
    }

    private void heartbeat(Call call) {
        receive(call, (incoming, bytes) -> Reply.bulk(incoming.onHeartbeat(bytes)));
    }

    private void data(Call call) {
        receive(call, (incoming, bytes) -> {
            incoming.onChunk(bytes);
            return Replies.OK;
        });
    }

    private void receive(Call call, BiFunction<IncomingLink, byte[], Reply> receiver) {
        try {
            call.answer(receiver.apply(
                    call.session().incomingLink(service::openIncoming),
                    call.request().bytesAt(2)));
        } catch (MalformedBytes malformed) {
            call.answerAndClose(Reply.error(String.valueOf(malformed.getMessage())));
        }
    }
}
