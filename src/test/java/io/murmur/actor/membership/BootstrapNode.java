package io.murmur.actor.membership;

import io.murmur.cluster.bootstrap.BootstrapLimits;
import io.murmur.cluster.bootstrap.BootstrapStatus;
import io.murmur.cluster.bootstrap.RequestSender;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.durable.BootstrapRecord;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;

/// One node that is being bootstrapped: its directory, and its actor while it runs.
final class BootstrapNode {

    private static final BootstrapLimits LIMITS = new BootstrapLimits(50, 400);

    private final ActorTestKit kit;
    private final InMemoryNetwork network;
    private final String name;
    private final NodeId node;
    private final ClusterTerms terms;
    private final BootstrapFile file;
    private final Random random;
    private final List<BootstrapStatus> statuses = new CopyOnWriteArrayList<>();
    private final List<String> undurableAnswers = new CopyOnWriteArrayList<>();
    private ActorRef<BootstrapActor.Command> actor;

    BootstrapNode(ActorTestKit kit, InMemoryNetwork network, String name, ClusterTerms terms, Path folder) {
        this.kit = kit;
        this.network = network;
        this.name = name;
        this.terms = terms;
        this.node = new NodeId(name.hashCode());
        this.file = new BootstrapFile(new DurableFile(folder.resolve(name + "-" + BootstrapFile.NAME)));
        this.random = new Random(name.hashCode());
        this.actor = start();
    }

    private ActorRef<BootstrapActor.Command> start() {
        Introduction self = new Introduction(name, node, 1, random.nextLong() | 1);
        String address = InMemoryNetwork.addressOf(name);
        BootstrapActor.Parameters plan =
                new BootstrapActor.Parameters(new RequestSender(self, address), terms, LIMITS, random, false);
        BootstrapActor.Dependencies surroundings = new BootstrapActor.Dependencies(
                file, InMemoryNetwork.addresses(), this::send, statuses::add, InMemoryNetwork::now);
        ActorRef<BootstrapActor.Command> started = kit.spawn(BootstrapActor.create(plan, surroundings));
        network.connect(address, message -> started.tell(commandFor(message)));
        return started;
    }

    static BootstrapActor.Command commandFor(Message message) {
        return switch (message) {
            case BootstrapMessage.Request question -> new BootstrapActor.Command.RequestReceived(question);
            case BootstrapMessage.Answer answer -> new BootstrapActor.Command.ReplyReceived(answer);
            default -> throw new AssertionError("formation does not say " + message);
        };
    }

    /// Sends a message, and checks that a reply is on disk first. Runs on the actor's thread.
    private void send(String address, Message message) {
        if (message instanceof BootstrapMessage.Answer answer && !answer.phase().equals(phase())) {
            undurableAnswers.add(name + " said " + answer.phase() + ", its file says " + phase());
        }
        network.send(address, message);
    }

    void stop() {
        network.disconnect(InMemoryNetwork.addressOf(name));
        kit.stop(actor);
    }

    void restart() {
        statuses.clear();
        actor = start();
    }

    ActorRef<BootstrapActor.Command> actor() {
        return actor;
    }

    String name() {
        return name;
    }

    NodeId node() {
        return node;
    }

    /// Returns the phase that is stored on disk.
    BootstrapPhase phase() {
        return record().phase();
    }

    private BootstrapRecord record() {
        try {
            return file.read(name, node);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    List<BootstrapStatus> statuses() {
        return statuses;
    }

    /// Returns descriptions of the replies that were sent before they were durable.
    List<String> undurableAnswers() {
        return undurableAnswers;
    }
}
