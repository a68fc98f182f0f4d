package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapCommand;
import io.murmur.cluster.bootstrap.BootstrapDecider;
import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.bootstrap.BootstrapState;
import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.RequestSender;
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
import io.murmur.sim.World;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One simulated node: a data directory with its bootstrap file, and the node's process while it runs. Writes take
/// time. A crash during a write leaves either the old file or the new one.
final class FormingNode {

    private final int place;
    private final String name;
    private final World world;
    private final BootstrapOptions options;
    private final BootstrapNetwork network;
    private final Safeguards safeguards;
    private final Consumer<Fact> facts;
    private final SplittableRandom random;
    private final ArrayDeque<BootstrapCommand> waiting = new ArrayDeque<>();
    private NodeId dataDirectory;
    private boolean copied;
    private byte @Nullable [] file;
    private ClusterTerms terms;
    private @Nullable Running process;

    /// The state that a crash loses.
    private static final class Running {
        private final BootstrapDecider decider;
        private BootstrapState state;
        private @Nullable BootstrapState writing;
        private List<BootstrapEvent> written = List.of();
        private boolean serves;

        private Running(BootstrapDecider decider, BootstrapState state) {
            this.decider = decider;
            this.state = state;
        }
    }

    FormingNode(BootstrapSimulation.Environment surroundings, int place, ClusterTerms terms) {
        this.place = place;
        this.name = terms.nodes().get(place);
        this.world = surroundings.world();
        this.options = surroundings.options();
        this.network = surroundings.network();
        this.safeguards = surroundings.safeguards();
        this.facts = surroundings.facts();
        this.random = world.stream();
        this.dataDirectory = new NodeId(random.nextLong());
        this.terms = terms;
    }

    String name() {
        return name;
    }

    NodeId dataDirectory() {
        return dataDirectory;
    }

    void copyDataDirectory(NodeId other) {
        dataDirectory = other;
        copied = true;
    }

    /// Changes the configuration from the next start on.
    void configure(ClusterTerms next) {
        terms = next;
    }

    boolean isAlive() {
        return process != null;
    }

    void start() {
        Introduction self = new Introduction(name, dataDirectory, 1, random.nextLong());
        BootstrapRecord record =
                file == null ? BootstrapRecord.blank(name, dataDirectory) : BootstrapRecord.decode(file);
        RequestSender asker = new RequestSender(self, BootstrapSimulation.NAMES.get(place));
        BootstrapDecider decider = new BootstrapDecider(asker, terms, options.limits(), random.split(), safeguards);
        Running started = new Running(decider, BootstrapState.of(record));
        process = started;
        tell(new BootstrapCommand.Start());
        tickEvery(started, options.limits().roundMillisMin() * World.MILLI / 2);
    }

    private void tickEvery(Running ticking, long nanos) {
        world.after(nanos, () -> {
            if (process == ticking) {
                tell(new BootstrapCommand.Tick());
                tickEvery(ticking, nanos);
            }
        });
    }

    /// Ends the process. A write in progress may or may not be on the disk.
    void crash() {
        Running crashed = process;
        if (crashed != null && crashed.writing != null && random.nextBoolean()) {
            keep(crashed, crashed.writing);
        }
        waiting.clear();
        process = null;
    }

    /// Replaces the data directory by an empty one. The process must not be running.
    ///
    /// @return whether no other node had counted the lost data directory
    boolean loseDataDirectory(boolean wasWriting) {
        boolean uncounted = file == null && !wasWriting;
        if (!copied) {
            facts.accept(new Fact.Gone(dataDirectory));
        }
        copied = false;
        dataDirectory = new NodeId(random.nextLong());
        file = null;
        return uncounted;
    }

    boolean isWriting() {
        return process != null && process.writing != null;
    }

    /// Handles a request or a reply. A request names the node to reply to.
    void receive(BootstrapMessage message) {
        switch (message) {
            case BootstrapMessage.Request question -> {
                int asker = BootstrapSimulation.NAMES.indexOf(question.replyTo());
                tell(new BootstrapCommand.RequestReceived(asker, question));
            }
            case BootstrapMessage.Answer answer -> tell(new BootstrapCommand.ReplyReceived(answer));
        }
    }

    private void tell(BootstrapCommand command) {
        Running running = process;
        if (running == null) {
            return;
        } else if (running.writing != null) {
            waiting.add(command);
            return;
        }
        Decision<BootstrapEvent, BootstrapMessage.Answer> decision =
                running.decider.decide(running.state, command, new Now(world.nanos(), 0));
        run(running, decision.sendNow());
        BootstrapState next = running.state;
        for (BootstrapEvent event : decision.events()) {
            next = running.decider.evolve(next, event);
        }
        if (next.record().equals(running.state.record())) {
            running.state = next;
            run(running, decision.afterDurable());
        } else {
            write(running, next, decision);
        }
    }

    private void write(
            Running running, BootstrapState next, Decision<BootstrapEvent, BootstrapMessage.Answer> decision) {
        running.writing = next;
        running.written = decision.events();
        world.after(random.nextLong(options.syncMillisMax() * World.MILLI), () -> {
            if (process != running) {
                return;
            }
            keep(running, next);
            running.writing = null;
            running.state = next;
            run(running, decision.afterDurable());
            while (!waiting.isEmpty() && running.writing == null) {
                tell(waiting.remove());
            }
        });
    }

    private void keep(Running running, BootstrapState state) {
        file = state.record().encode();
        for (BootstrapEvent event : running.written) {
            if (event instanceof BootstrapEvent.Persistent kept) {
                world.trace(name + " " + kept);
                facts.accept(new Fact.Kept(dataDirectory, kept));
            }
        }
    }

    private void run(Running running, List<Output<BootstrapMessage.Answer>> outputs) {
        for (Output<BootstrapMessage.Answer> output : outputs) {
            switch (output) {
                case Output.Send<BootstrapMessage.Answer>(var to, BootstrapMessage.Request question, _) ->
                    send(terms.nameOfPlaceholder(to), question);
                case Output.Answer<BootstrapMessage.Answer>(var correlation, var answer) ->
                    network.send(place, (int) correlation, answer);
                case Output.Publish<BootstrapMessage.Answer>(BootstrapStatus.Member(var formed)) -> {
                    running.serves = true;
                    facts.accept(new Fact.Serving(name, dataDirectory, formed));
                }
                case Output.Publish<BootstrapMessage.Answer> _ -> running.serves = false;
                case Output.Send<BootstrapMessage.Answer> _ ->
                    throw new IllegalStateException("formation does not ask for " + output);
            }
        }
    }

    /// Sends a request. A name that exists only in a wrong configuration is unreachable.
    private void send(String to, BootstrapMessage.Request question) {
        int target = BootstrapSimulation.NAMES.indexOf(to);
        if (!to.equals(question.to())) {
            throw new IllegalStateException("a question for " + question.to() + " was sent to " + to);
        }
        if (target < options.nodes()) {
            network.send(place, target, question);
        }
    }

    /// Returns the status of this node. Its process must be running.
    BootstrapStatus status() {
        Running running = process;
        if (running == null) {
            throw new IllegalStateException(name + " is down");
        }
        BootstrapStatus status = running.decider.statusOf(running.state);
        if (running.serves != status instanceof BootstrapStatus.Member) {
            throw new IllegalStateException(name + " published something else than " + status);
        }
        return status;
    }

    boolean isBlank() {
        return file == null || BootstrapRecord.decode(file).phase() instanceof BootstrapPhase.Blank;
    }
}
