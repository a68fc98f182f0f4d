package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.antientropy.answer.Responder;
import io.murmur.leaderless.antientropy.answer.Survey;
import io.murmur.leaderless.antientropy.answer.SurveyAnswer;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.NodeId;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers what nodes, this one included, ask about the data of this node. Reads pages of the table, which may block.
public final class Answers {

    /// Where the answers come from.
    ///
    /// @param holdings the table, for scans; what they read is not cached
    /// @param missed the table, for events that others lack: adjacent rows in another order
    public record Sources(LaneSurveys lanes, Holdings holdings, Holdings missed) {}

    private final Responder responder;
    private final Sources sources;
    private final Restoring restoring;
    private final Surroundings node;

    /// @param restoring is told of damage that is found on the way
    public Answers(Responder responder, Sources sources, Restoring restoring, Surroundings node) {
        this.responder = responder;
        this.sources = sources;
        this.restoring = restoring;
        this.node = node;
    }

    /// Answers a request, or asks the lanes first.
    ///
    /// @param surveyed called on another thread with what the lanes say, to be passed to [#answer] by the actor
    void asked(NodeId from, SyncRequest request, Consumer<SurveyAnswer> surveyed) {
        Survey survey = responder.surveyFor(request, node.cluster().get());
        if (!from.equals(node.self()) && !node.mayTell().getAsBoolean()) {
            node.outbox().send(from, new SyncReply.Declined(request.correlation(), Refusal.BOOTSTRAPPING));
        } else if (survey == null) {
            answer(from, request, null);
        } else {
            sources.lanes().ask(survey, surveyed);
        }
    }

    /// @param finding what the lanes say; null if they were not asked
    void answer(NodeId to, SyncRequest request, @Nullable SurveyAnswer finding) {
        Holdings holdings = request instanceof SyncRequest.SendMissing ? sources.missed() : sources.holdings();
        SyncReply answer = responder.answer(request, finding, holdings);
        if (answer instanceof SyncReply.Inspected page) {
            page.flaws().stream()
                    .flatMap(flaw -> Stream.ofNullable(flaw.key()))
                    .forEach(key -> restoring.damaged(page.partition(), key));
        }
        node.outbox().send(to, answer);
    }
}
