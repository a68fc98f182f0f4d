package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.Decision;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguards;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A few nodes on a perfect network with instant disks, for tests that go step by step.
final class BootstrapHarness {

    private static final BootstrapLimits LIMITS = new BootstrapLimits(100, 1000);

    /// A message that was sent and not yet delivered.
    record QueuedMessage(String from, String to, BootstrapMessage message) {}

    /// One node with its configuration and state.
    static final class Inhabitant {
        private final Introduction self;
        private final ClusterTerms terms;
        private final BootstrapDecider decider;
        private BootstrapState state;
        private @Nullable BootstrapStatus published;

        private Inhabitant(RequestSender asker, ClusterTerms terms, BootstrapRecord record, Random random) {
            this.self = asker.self();
            this.terms = terms;
            this.decider = new BootstrapDecider(asker, terms, LIMITS, random, Safeguards.ALL);
            this.state = BootstrapState.of(record);
        }
    }

    /// The processes by address. The address of a node is its name, unless a test places it elsewhere.
    private final TreeMap<String, Inhabitant> nodes = new TreeMap<>();
    private final ArrayDeque<QueuedMessage> messages = new ArrayDeque<>();
    private final List<QueuedMessage> delivered = new ArrayList<>();
    private final Random random = new Random(1);
    private Predicate<QueuedMessage> isDelivered = _ -> true;
    private long nanos = 1;

    static ClusterTerms terms(String... names) {
        return new ClusterTerms(List.of(names), List.of(), Math.min(2, names.length), 4, "w=2");
    }

    /// Starts a process on a blank data directory with the id `dataDirectory`.
    void start(String name, long dataDirectory, ClusterTerms terms) {
        start(name, dataDirectory, terms, BootstrapRecord.blank(name, new NodeId(dataDirectory)));
    }

    void start(String name, long dataDirectory, ClusterTerms terms, BootstrapRecord record) {
        startAt(name, name, dataDirectory, terms, record);
    }

    /// Starts a process at the configured address of the node `address`. The process may use a different name.
    void startAt(String address, String name, long dataDirectory, ClusterTerms terms, BootstrapRecord record) {
        Introduction self = new Introduction(name, new NodeId(dataDirectory), 7, random.nextLong());
        nodes.put(address, new Inhabitant(new RequestSender(self, address), terms, record, random));
        tell(address, new BootstrapCommand.Start());
    }

    /// Kills the process and starts another on the same data directory.
    void restart(String name) {
        Inhabitant node = node(name);
        start(
                name,
                node.self.node().bits(),
                node.terms,
                BootstrapRecord.decode(recordOf(name).encode()));
    }

    void stop(String name) {
        nodes.remove(name);
    }

    /// From now on, delivers only messages that match.
    void deliverOnly(Predicate<QueuedMessage> which) {
        isDelivered = which;
    }

    /// Delivers all messages, including the replies they cause. No time passes.
    void deliverAll() {
        while (!messages.isEmpty()) {
            deliver(messages.remove());
        }
    }

    /// Lets eight rounds pass.
    void settle() {
        for (int round = 0; round < 8; round++) {
            deliverAll();
            nanos += 1_100_000_000L;
            List.copyOf(nodes.keySet()).forEach(name -> tell(name, new BootstrapCommand.Tick()));
        }
    }

    void deliver(QueuedMessage queued) {
        if (!isDelivered.test(queued) || !nodes.containsKey(queued.to()) || !nodes.containsKey(queued.from())) {
            return;
        }
        delivered.add(queued);
        switch (queued.message()) {
            case BootstrapMessage.Request question -> {
                int asker = nodes.headMap(question.replyTo()).size();
                tell(queued.to(), new BootstrapCommand.RequestReceived(asker, question));
            }
            case BootstrapMessage.Answer answer -> tell(queued.to(), new BootstrapCommand.ReplyReceived(answer));
        }
    }

    /// Returns the messages that were delivered since the last call.
    List<QueuedMessage> delivered() {
        List<QueuedMessage> list = List.copyOf(delivered);
        delivered.clear();
        return list;
    }

    void tell(String name, BootstrapCommand command) {
        Inhabitant node = node(name);
        Decision<BootstrapEvent, BootstrapMessage.Answer> decision =
                node.decider.decide(node.state, command, new Now(nanos, 0));
        run(name, node, decision.sendNow());
        for (BootstrapEvent event : decision.events()) {
            node.state = node.decider.evolve(node.state, event);
        }
        run(name, node, decision.afterDurable());
    }

    private void run(String name, Inhabitant node, List<Output<BootstrapMessage.Answer>> outputs) {
        for (Output<BootstrapMessage.Answer> output : outputs) {
            switch (output) {
                case Output.Send<BootstrapMessage.Answer>(var to, BootstrapMessage.Request question, _) ->
                    messages.add(new QueuedMessage(name, node.terms.nameOfPlaceholder(to), question));
                case Output.Answer<BootstrapMessage.Answer>(var place, var answer) ->
                    messages.add(
                            new QueuedMessage(name, List.copyOf(nodes.keySet()).get((int) place), answer));
                case Output.Publish<BootstrapMessage.Answer>(BootstrapStatus status) -> node.published = status;
                case Output.Publish<BootstrapMessage.Answer> _, Output.Send<BootstrapMessage.Answer> _ ->
                    throw new AssertionError("formation does not ask for " + output);
            }
        }
    }

    private Inhabitant node(String name) {
        Inhabitant node = nodes.get(name);
        if (node == null) {
            throw new AssertionError("no node " + name);
        }
        return node;
    }

    /// Returns the current round of `name`, which its requests carry.
    long roundOf(String name) {
        return node(name).state.answers().round();
    }

    BootstrapRecord recordOf(String name) {
        return node(name).state.record();
    }

    BootstrapPhase phaseOf(String name) {
        return node(name).state.phase();
    }

    /// Returns the last status that `name` published.
    BootstrapStatus statusOf(String name) {
        BootstrapStatus status = node(name).published;
        if (status == null) {
            throw new AssertionError(name + " has published nothing");
        }
        return status;
    }

    /// Returns the reasons why `name` refuses to continue, as one text. The text is empty if there are none.
    String reasonsOf(String name) {
        return statusOf(name) instanceof BootstrapStatus.Refused(var reasons) ? String.join("\n", reasons) : "";
    }
}
