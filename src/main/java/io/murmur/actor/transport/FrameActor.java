package io.murmur.actor.transport;

import io.murmur.transport.wire.Frame;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// Receives the frames that arrive through Pekko's remoting. Has no state.
public final class FrameActor extends AbstractMatchingBehavior<FrameActor.Command> {

    /// Name of the actor below the user guardian. It is the same on every node.
    public static final String NAME = "frames";

    /// Path of the actor at the address of a node.
    public static final String PATH = "/user/" + NAME;

    public sealed interface Command {
        /// A frame from another node.
        record FrameReceived(Frame frame) implements Command {}
    }

    private final FrameIntake intake;

    /// Creates the actor. Its message type is [Frame], because frames arrive from other nodes without a command
    /// wrapper.
    public static Behavior<Frame> create(FrameIntake intake) {
        Behavior<Command> behavior = Behaviors.setup(context -> new FrameActor(context, intake));
        return Behaviors.transformMessages(
                Frame.class, behavior, frames -> frames.match(Frame.class, Command.FrameReceived::new));
    }

    private FrameActor(ActorContext<Command> context, FrameIntake intake) {
        super(context);
        this.intake = intake;
    }

    @Override
    public Behavior<Command> onMessage(Command command) {
        switch (command) {
            case Command.FrameReceived(var frame) -> intake.receive(frame);
        }
        return this;
    }
}
