package io.murmur.server.redis.pubsub;

import io.murmur.machine.Value;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.Subscriber;
import io.murmur.messaging.pubsub.Topic;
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
    private static final int KEYSPACE_PREFIX_BYTES = 16;

    private final Broker broker;
    private final int nameBytesMax;
    /// Whether `PUBSUB` reports the subscribers of all nodes. On the cluster port it reports only those of this node,
    /// because Redis Cluster clients send `PUBSUB` to every node and add up the replies.
    private final boolean countsAllNodes;

    public PubSubCommands(Broker broker, ServerMode mode, int keyBytesMax) {
        this.broker = broker;
        this.nameBytesMax = keyBytesMax + KEYSPACE_PREFIX_BYTES;
        this.countsAllNodes = mode == ServerMode.STANDALONE;
    }

    /// Registers the handlers of these commands.
    public void registerIn(CommandRegistry registry) {
        registry.serveExclusively("SUBSCRIBE", call -> subscribe(call, Topic.Kind.CHANNEL))
                .serveExclusively("UNSUBSCRIBE", call -> unsubscribe(call, Topic.Kind.CHANNEL))
                .serveExclusively("PSUBSCRIBE", call -> subscribe(call, Topic.Kind.PATTERN))
                .serveExclusively("PUNSUBSCRIBE", call -> unsubscribe(call, Topic.Kind.PATTERN))
                .serveExclusively("SSUBSCRIBE", call -> subscribe(call, Topic.Kind.SHARD_CHANNEL))
                .serveExclusively("SUNSUBSCRIBE", call -> unsubscribe(call, Topic.Kind.SHARD_CHANNEL))
                .serveExclusively("PUBLISH", call -> publish(call, Topic.Kind.CHANNEL))
                .serveExclusively("SPUBLISH", call -> publish(call, Topic.Kind.SHARD_CHANNEL))
                .serveExclusively("PUBSUB CHANNELS", queryHandler(request -> channels(request, Topic.Kind.CHANNEL)))
                .serveExclusively(
                        "PUBSUB SHARDCHANNELS", queryHandler(request -> channels(request, Topic.Kind.SHARD_CHANNEL)))
                .serveExclusively(
                        "PUBSUB NUMSUB", queryHandler(request -> subscriberCounts(request, Topic.Kind.CHANNEL)))
                .serveExclusively(
                        "PUBSUB SHARDNUMSUB",
                        queryHandler(request -> subscriberCounts(request, Topic.Kind.SHARD_CHANNEL)))
                .serveExclusively("PUBSUB NUMPAT", queryHandler(_ -> patternCount()));
    }

    private void subscribe(Call call, Topic.Kind kind) {
        List<Topic> topics = topics(call.request(), 1, kind);
        changeSubscriptions(call, subscriber -> subscriber.subscribe(topics));
    }

    private void unsubscribe(Call call, Topic.Kind kind) {
        List<Topic> topics = topics(call.request(), 1, kind);
        changeSubscriptions(call, subscriber -> subscriber.unsubscribe(kind, topics));
    }

    /// Changes the subscriptions of a connection. Before the first change, the connection moves to a thread for
    /// subscribers.
    private void changeSubscriptions(
            Call call, Function<Subscriber, CompletionStage<List<Reply>>> changeSubscriptions) {
        if (call.session().subscriber() == null) {
            call.await(call.session().link().moveToSubscribers(), _ -> applyAndConfirm(call, changeSubscriptions));
        } else {
            applyAndConfirm(call, changeSubscriptions);
        }
    }

    private void applyAndConfirm(Call call, Function<Subscriber, CompletionStage<List<Reply>>> changeSubscriptions) {
        Subscriber subscriber = call.session().getOrCreateSubscriber(broker);
        call.await(changeSubscriptions.apply(subscriber), confirmations -> {
            subscriber.confirm(confirmations, call.session().protocol());
            call.answerByPushes();
        });
    }

    private void publish(Call call, Topic.Kind kind) {
        Request request = call.request();
        call.await(
                broker.publish(topic(request, 1, kind), request.bytesAt(2)), count -> call.answer(Reply.number(count)));
    }

    /// Creates the handler of a `PUBSUB` subcommand. It first waits until the broker knows the subscriptions of
    /// other nodes.
    private CommandHandler queryHandler(Function<Request, Reply> toReply) {
        return call -> call.await(broker.whenTopicsKnown(), _ -> call.answer(toReply.apply(call.request())));
    }

    private Reply channels(Request request, Topic.Kind kind) {
        if (request.size() > 3) {
            return Reply.error(
                    "unknown subcommand or wrong number of arguments for '" + request.text(1) + "'. Try PUBSUB HELP.");
        }
        GlobPattern pattern = new GlobPattern(request.size() == 3 ? parseName(request, 2) : new byte[] {'*'});
        return new Reply.Array(broker.topics(kind, countsAllNodes).stream()
                .map(topic -> topic.name().bytes())
                .filter(pattern::matches)
                .map(Reply::bulk)
                .toList());
    }

    private Reply subscriberCounts(Request request, Topic.Kind kind) {
        List<Reply> pairs = new ArrayList<>();
        for (Topic topic : topics(request, 2, kind)) {
            pairs.add(Reply.bulk(topic.name().bytes()));
            pairs.add(Reply.number(broker.subscribers(topic, countsAllNodes)));
        }
        return new Reply.Array(pairs);
    }

    private Reply patternCount() {
        return Reply.number(broker.topics(Topic.Kind.PATTERN, countsAllNodes).size());
    }

    private List<Topic> topics(Request request, int firstIndex, Topic.Kind kind) {
        return IntStream.range(firstIndex, request.size())
                .mapToObj(index -> topic(request, index, kind))
                .toList();
    }

    private Topic topic(Request request, int index, Topic.Kind kind) {
        return new Topic(kind, Value.ofOwned(parseName(request, index)));
    }

    private byte[] parseName(Request request, int index) {
        if (request.bytesAt(index).length > nameBytesMax) {
            throw new CommandError("a channel or pattern may have " + nameBytesMax + " bytes at most");
        }
        return request.bytesAt(index);
    }
}
