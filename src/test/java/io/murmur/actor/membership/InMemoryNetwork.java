package io.murmur.actor.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.machine.Message;
import io.murmur.machine.Now;
import io.murmur.transport.wire.message.Audience;
import io.murmur.transport.wire.message.MessageKind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Delivers messages between the nodes of a test by address. Each message is encoded and decoded. Thread-safe.
final class InMemoryNetwork {

    static final List<String> NAMES = List.of("ant", "bee", "cat");

    private final Map<String, Consumer<Message>> receivers = new ConcurrentHashMap<>();
    private volatile Predicate<Message> isDelivered = _ -> true;

    static String addressOf(String name) {
        return name + ".example:7355";
    }

    static Addresses addresses() {
        return new Addresses(NAMES.stream().collect(Collectors.toMap(name -> name, InMemoryNetwork::addressOf)));
    }

    static Now now() {
        return new Now(System.nanoTime(), System.currentTimeMillis());
    }

    void connect(String address, Consumer<Message> receiver) {
        receivers.put(address, receiver);
    }

    void disconnect(String address) {
        receivers.remove(address);
    }

    /// From now on, delivers only messages that match.
    void deliverOnly(Predicate<Message> which) {
        isDelivered = which;
    }

    void send(String address, Message message) {
        MessageKind kind = MessageKind.of(message);
        assertEquals(Audience.ANYONE, kind.audience());
        BytesWriter out = new BytesWriter(256);
        kind.write(message, out);
        Consumer<Message> receiver = receivers.get(address);
        if (receiver != null && isDelivered.test(message)) {
            Message decoded = kind.read(new BytesReader(out.toByteArray()));
            receiver.accept(message instanceof Heartbeat sent ? ((Heartbeat) decoded).with(sent.extension()) : decoded);
        }
    }
}
