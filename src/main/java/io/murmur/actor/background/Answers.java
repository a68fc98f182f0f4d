package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.antientropy.answer.Responder;
import io.murmur.leaderless.antientropy.answer.Survey;
import io.murmur.leaderless.antientropy.answer.SurveyAnswer;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.pieces.PieceSource;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replies to requests about this node's data, such as those of anti-entropy and audits. The requests come from any
/// node, including this one. Reads pages of the table, which may block.
///
/// Some replies need a *survey*: a query to the lanes, the actors that write the replicas, about their current state.
public final class Answers {

    /// The sources from which replies are built.
    ///
    /// @param holdings the table as scans read it, without filling the cache
    /// @param missed the table as it is read for events that other replicas lack. These reads visit adjacent rows,
    ///     but not in key order
    public record Sources(LaneSurveys lanes, Holdings holdings, Holdings missed, OversizedKeys oversized) {}

    private final Responder responder;
    private final PieceSource pieces;
    private final Sources sources;
    private final Restoring restoring;
    private final JobContext context;

    /// Creates the job.
    ///
    /// @param restoring is notified of corrupt rows that are found while a reply is built
    public Answers(Responder responder, PieceSource pieces, Sources sources, Restoring restoring, JobContext context) {
        this.pieces = pieces;
        this.responder = responder;
        this.sources = sources;
        this.restoring = restoring;
        this.context = context;
    }

    /// Replies to a request directly, or first sends a [Survey] to the lanes if the reply depends on their state.
    ///
    /// @param onSurveyed called on another thread with the result of the survey. The actor must pass that result to
    ///     [#answer]
    void onRequest(NodeId from, SyncRequest request, Consumer<SurveyAnswer> onSurveyed) {
        Survey survey = responder.surveyFor(request, context.cluster().get());
        // This node is not ready to give its data to other nodes. Its own jobs may still read the data.
        if (!from.equals(context.self()) && !context.mayServeCopies().getAsBoolean()) {
            context.outbox().send(from, new SyncReply.Declined(request.correlation(), Refusal.BOOTSTRAPPING));
        } else if (survey == null) {
            answer(from, request, null);
        } else {
            sources.lanes().send(survey, onSurveyed);
        }
    }

    /// Builds and sends the reply to `request`.
    ///
    /// @param surveyResult the result of the survey, or null if the request needed none
    /// @return the reply
    SyncReply answer(NodeId to, SyncRequest request, @Nullable SurveyAnswer surveyResult) {
        Holdings holdings = request instanceof SyncRequest.SendMissing || request instanceof SyncRequest.SendDeltas
                ? sources.missed()
                : sources.holdings();
        Now now = context.clock().now();
        SyncReply answer = request instanceof SyncRequest.SendPiece piece
                ? pieces.piece(to, piece, now)
                : responder.answer(request, surveyResult, holdings);
        if (answer instanceof SyncReply.Inspected page) {
            page.flaws().stream()
                    .flatMap(flaw -> Stream.ofNullable(flaw.key()))
                    .forEach(key -> restoring.onRowDamaged(page.partition(), key));
        }
        boolean isMember = context.cluster().get().members().contains(to);
        if (answer instanceof SyncReply.Inspected page && isMember && pieces.isEnabled()) {
            answer = sources.oversized().addTo(page);
        }
        context.outbox()
                .send(to, isMember && !to.equals(context.self()) ? pieces.shorten(request, answer, now) : answer);
        return answer;
    }

    void tick() {
        pieces.tick(context.clock().now());
    }
}
