package io.murmur.machine.transfer;

import io.murmur.bytes.ByteChain;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.transfer.TransferLimits.Credit;
import io.murmur.machine.transfer.TransferLimits.MemoryLimits;
import io.murmur.machine.transfer.TransferLimits.Timeouts;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.machine.transfer.message.StopReason;
import java.util.ArrayDeque;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Runs a scripted exchange of large messages step by step, and records the messages. Lines that begin with `>` are
/// commands:
///
/// - `submit a b 200000 [millis]`: a submits a message for b, with an optional timeout
/// - `pass [n]`: delivers the next n messages. Without n, delivers all messages, including those that they cause.
/// - `lose n`: drops the next n messages
/// - `repeat`: delivers the next message twice
/// - `hurry`: lets the last message overtake all others
/// - `wait millis`: advances time in steps of 50 ms
/// - `restart b`: restarts b's process and notifies all nodes
final class Transcript {

    private static final long MILLI = 1_000_000;
    private static final long STEP_MILLIS = 50;

    private record QueuedMessage(char from, char to, long toBoot, ChunkMessage message) {}

    private static final class Node {
        private final long boot;
        private final ChunkSender sender;
        private final ChunkReceiver receiver;

        private Node(long boot, TransferLimits limits) {
            this.boot = boot;
            this.sender = new ChunkSender(limits, boot);
            this.receiver = new ChunkReceiver(limits, boot);
        }
    }

    private final TransferLimits limits = new TransferLimits(
            64 * 1024,
            1 << 20,
            new Credit(4, 6),
            new MemoryLimits(3 << 20, 2 << 20, 8, 8),
            new MemoryLimits(2 << 20, 3 << 19, 8, 8),
            8,
            100,
            new Timeouts(200, 6, 10_000, 4_000));
    private final TreeMap<Character, Node> nodes = new TreeMap<>();
    private final ArrayDeque<QueuedMessage> letters = new ArrayDeque<>();
    private final StringJoiner written = new StringJoiner("\n", "", "\n");
    private long nanos;
    private long boots;
    private long tickets;

    /// Runs the commands among `lines` and keeps the comments. All other lines are the output of an earlier run and
    /// are left out.
    static String play(List<String> lines) {
        Transcript transcript = new Transcript();
        for (String line : lines) {
            if (line.startsWith("#") || line.isBlank()) {
                transcript.written.add(line);
            } else if (line.startsWith("> ")) {
                transcript.written.add(line);
                transcript.command(line.substring(2).split(" "));
            }
        }
        return transcript.written.toString();
    }

    private void command(String[] words) {
        switch (words[0]) {
            case "submit" -> submit(name(words[1]), name(words[2]), number(words, 3), number(words, 4));
            case "pass" -> pass(words.length > 1 ? number(words, 1) : Integer.MAX_VALUE);
            case "lose" -> {
                for (int i = number(words, 1); i > 0; i--) {
                    letters.removeFirst();
                }
            }
            case "repeat" -> letters.addFirst(letters.getFirst());
            case "hurry" -> letters.addFirst(letters.removeLast());
            case "wait" -> pause(number(words, 1));
            case "restart" -> nodes.put(name(words[1]), new Node(++boots, limits));
            default -> throw new IllegalArgumentException("unknown: " + words[0]);
        }
    }

    private static char name(String word) {
        return word.charAt(0);
    }

    /// Returns the number at index `at`, or -1 if there is none.
    private static int number(String[] words, int at) {
        return at < words.length ? Integer.parseInt(words[at]) : -1;
    }

    private Node node(char name) {
        return nodes.computeIfAbsent(name, _ -> new Node(++boots, limits));
    }

    private static NodeId id(char name) {
        return new NodeId(name);
    }

    private Now now() {
        return new Now(nanos, 0);
    }

    private void submit(char from, char to, int bytes, int remainingMillis) {
        long ticket = ++tickets;
        var message = TransferWorld.messageOf(ticket, bytes);
        var subject = new Subject(id(to), node(to).boot, 0, ticket, bytes, 0);
        step(from, out -> node(from).sender.submit(subject, ByteChain.of(message), remainingMillis, now(), out));
    }

    private void pass(int count) {
        for (int i = 0; i < count && !letters.isEmpty(); i++) {
            QueuedMessage letter = letters.removeFirst();
            if (letter.toBoot() == node(letter.to()).boot) {
                arrive(letter);
            }
        }
    }

    private void arrive(QueuedMessage letter) {
        NodeId from = id(letter.from());
        switch (letter.message()) {
            case ChunkMessage.Stopped stopped
            when stopped.reason() == StopReason.WITHDRAWN ->
                step(letter.to(), out -> node(letter.to()).receiver.on(from, stopped, now(), out));
            case ChunkMessage.ToSender toSender ->
                step(letter.to(), out -> node(letter.to()).sender.on(from, toSender, now(), out));
            case ChunkMessage.ToReceiver toReceiver ->
                step(letter.to(), out -> node(letter.to()).receiver.on(from, toReceiver, now(), out));
        }
    }

    private void pause(long millis) {
        for (long passed = 0; passed < millis; passed += STEP_MILLIS) {
            nanos += STEP_MILLIS * MILLI;
            for (char name : nodes.keySet().toArray(Character[]::new)) {
                step(name, out -> node(name).sender.tick(now(), out));
                step(name, out -> node(name).receiver.tick(now(), out));
            }
        }
    }

    private void step(char name, Consumer<RecordedOutputs<TransferResult>> input) {
        RecordedOutputs<TransferResult> out = new RecordedOutputs<>();
        input.accept(out);
        for (Output<TransferResult> output : out.drain()) {
            if (output instanceof Output.Answer<TransferResult>(_, var result)) {
                written.add("  " + name + ": " + text(result));
            } else if (output instanceof Output.Send<TransferResult>(var to, var message, _)) {
                post(name, (char) to.bits(), (ChunkMessage) message);
            }
        }
    }

    private void post(char from, char to, ChunkMessage message) {
        written.add("  " + from + " -> " + to + "  " + text(message));
        letters.add(new QueuedMessage(from, to, node(to).boot, message));
    }

    private static String text(TransferResult result) {
        return switch (result) {
            case TransferResult.Arrived(var from, var message, var remainingMillis) ->
                "takes " + message + " of " + (char) from.bits()
                        + (remainingMillis < 0 ? "" : ", " + remainingMillis + " ms left");
            case TransferResult.GivenUp(var subject, var reason, var surelyNot) ->
                "gives message " + subject.correlation() + " up: " + reason
                        + (surelyNot ? ", surely not delivered" : ", perhaps delivered");
        };
    }

    private static String text(ChunkMessage message) {
        String number = " " + message.transfer().number();
        return switch (message) {
            case ChunkMessage.Offered offered ->
                "offered" + number + ": " + offered.bytes() + " bytes, " + offered.pieceCount() + " pieces"
                        + (offered.remainingMillis() < 0 ? "" : ", " + offered.remainingMillis() + " ms left");
            case ChunkMessage.Granted(_, var received, var beyond, var upTo) ->
                "granted" + number + ": has " + received
                        + (beyond == 0 ? "" : " and behind the gap " + Long.toBinaryString(beyond)) + ", up to " + upTo;
            case ChunkMessage.Sent(_, var index, var piece) -> "sent" + number + ": piece " + index + ", " + piece;
            case ChunkMessage.Stopped(_, var reason) -> "stopped" + number + ": " + reason;
        };
    }
}
