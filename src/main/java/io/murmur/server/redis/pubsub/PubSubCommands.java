package io.murmur.server.redis.pubsub;

import io.murmur.machine.Value;
import io.murmur.pubsub.Broker;
import io.murmur.pubsub.Subscriber;
import io.murmur.pubsub.Topic;
import io.murmur.resp.CommandError;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ServerMode;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Handles `SUBSCRIBE`, `UNSUBSCRIBE`, `PUBLISH` and `PUBSUB`, including their variants for patterns and shard
/// channels. The [Broker] delivers the messages.
public final class PubSubCommands {

    /// The length of `__keyspace@15__:`. A channel name may exceed the limit for keys by this much, so that clients
    /// can subscribe to the events of any key.
    private static final int PREFIX_BYTES = 16;

    private final Broker broker;
    private final int nameBytesMax;
    /// Whether `PUBSUB` reports the subscribers of all nodes. On the cluster port it reports only those of this node,
    /// because Redis Cluster clients send `PUBSUB` to every node and add up the replies.
    private final boolean countsAllNodes;

    public PubSubCommands(Broker broker, ServerMode mode, int keyBytesMax) {
        this.broker = broker;
        this.nameBytesMax = keyBytesMax + PREFIX_BYTES;
        this.countsAllNodes = mode == ServerMode.STANDALONE;
    }

    /// Registers the handlers of these commands.
    public void writeInto(CommandRegistry registry) {
        registry.serveAfterEarlier("SUBSCRIBE", call -> subscribe(call, Topic.Kind.CHANNEL))
                .serveAfterEarlier("UNSUBSCRIBE", call -> unsubscribe(call, Topic.Kind.CHANNEL))
                .serveAfterEarlier("PSUBSCRIBE", call -> subscribe(call, Topic.Kind.PATTERN))
                .serveAfterEarlier("PUNSUBSCRIBE", call -> unsubscribe(call, Topic.Kind.PATTERN))
                .serveAfterEarlier("SSUBSCRIBE", call -> subscribe(call, Topic.Kind.SHARD_CHANNEL))
                .serveAfterEarlier("SUNSUBSCRIBE", call -> unsubscribe(call, Topic.Kind.SHARD_CHANNEL))
                .serveAfterEarlier("PUBLISH", call -> publish(call, Topic.Kind.CHANNEL))
                .serveAfterEarlier("SPUBLISH", call -> publish(call, Topic.Kind.SHARD_CHANNEL))
                .serveAfterEarlier("PUBSUB CHANNELS", query(request -> channels(request, Topic.Kind.CHANNEL)))
                .serveAfterEarlier(
                        "PUBSUB SHARDCHANNELS", query(request -> channels(request, Topic.Kind.SHARD_CHANNEL)))
                .serveAfterEarlier("PUBSUB NUMSUB", query(request -> subscribers(request, Topic.Kind.CHANNEL)))
                .serveAfterEarlier(
                        "PUBSUB SHARDNUMSUB", query(request -> subscribers(request, Topic.Kind.SHARD_CHANNEL)))
                .serveAfterEarlier("PUBSUB NUMPAT", query(_ -> patterns()));
    }

    private void subscribe(Call call, Topic.Kind kind) {
        List<Topic> topics = topics(call.request(), 1, kind);
        change(call, subscriber -> subscriber.subscribe(topics));
    }

    private void unsubscribe(Call call, Topic.Kind kind) {
        List<Topic> topics = topics(call.request(), 1, kind);
        change(call, subscriber -> subscriber.unsubscribe(kind, topics));
    }

    /// Changes the subscriptions of a connection. Before the first change, the connection moves to a thread for
    /// subscribers.
    private void change(Call call, Function<Subscriber, CompletionStage<List<Reply>>> change) {
        if (call.session().subscriber() == null) {
            call.await(call.session().link().moveToSubscribers(), _ -> confirm(call, change));
        } else {
            confirm(call, change);
        }
    }

    private void confirm(Call call, Function<Subscriber, CompletionStage<List<Reply>>> change) {
        Subscriber subscriber = call.session().subscriberAt(broker);
        call.await(change.apply(subscriber), confirmations -> {
            subscriber.confirm(confirmations, call.session().protocol());
            call.answerByPushes();
        });
    }

    private void publish(Call call, Topic.Kind kind) {
        Request request = call.request();
        call.await(broker.publish(topic(request, 1, kind), request.at(2)), count -> call.answer(Reply.number(count)));
    }

    /// Creates the handler of a `PUBSUB` subcommand. It first waits until the broker knows the subscriptions of
    /// other nodes.
    private CommandHandler query(Function<Request, Reply> answer) {
        return call -> call.await(broker.informed(), _ -> call.answer(answer.apply(call.request())));
    }

    private Reply channels(Request request, Topic.Kind kind) {
        if (request.size() > 3) {
            return Reply.error(
                    "unknown subcommand or wrong number of arguments for '" + request.text(1) + "'. Try PUBSUB HELP.");
        }
        GlobPattern pattern = new GlobPattern(request.size() == 3 ? name(request, 2) : new byte[] {'*'});
        return new Reply.Array(broker.topics(kind, countsAllNodes).stream()
                .map(topic -> topic.name().bytes())
                .filter(pattern::matches)
                .map(Reply::bulk)
                .toList());
    }

    private Reply subscribers(Request request, Topic.Kind kind) {
        List<Reply> pairs = new ArrayList<>();
        for (Topic topic : topics(request, 2, kind)) {
            pairs.add(Reply.bulk(topic.name().bytes()));
            pairs.add(Reply.number(broker.subscribers(topic, countsAllNodes)));
        }
        return new Reply.Array(pairs);
    }

    private Reply patterns() {
        return Reply.number(broker.topics(Topic.Kind.PATTERN, countsAllNodes).size());
    }

    private List<Topic> topics(Request request, int from, Topic.Kind kind) {
        return IntStream.range(from, request.size())
                .mapToObj(at -> topic(request, at, kind))
                .toList();
    }

    private Topic topic(Request request, int at, Topic.Kind kind) {
        return new Topic(kind, Value.ofOwned(name(request, at)));
    }

    private byte[] name(Request request, int at) {
        if (request.at(at).length > nameBytesMax) {
            throw new CommandError("a channel or pattern may have " + nameBytesMax + " bytes at most");
        }
        return request.at(at);
    }
}
