package io.murmur.sim;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.execution.QueryResult;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads whole keys in runs with large collections, in the form of the objects that the checkers know.
final class SimContent {
    private static final ActorId NO_WRITER = new ActorId(new NodeId(0), 0);

    private SimContent() {}

    static ClientOperation.Query queryOf(Key key, int readQuorum) {
        return new ClientOperation.Query(List.of(key), ContentPage.programFor(0, Integer.MAX_VALUE), readQuorum);
    }

    /// Returns an object that shows what was read, or null if the read has failed.
    static @Nullable StoredObject objectOf(Outcome outcome) {
        if (outcome instanceof Outcome.Read(var object)) {
            return object;
        }
        if (!(outcome instanceof Outcome.Executed executed
                && QueryResult.decode(executed.result()).reply() instanceof Reply.Bulk page)) {
            return null;
        }
        KeyContent content = ContentPage.of(page).content();
        if (content == null) {
            return StoredObject.ABSENT;
        }
        Content.Elements elements = Objects.requireNonNull(WriteContent.elementsOf(content.content()));
        List<Sibling> siblings = new ArrayList<>();
        elements.entries()
                .forEach((name, value) -> siblings.add(new Sibling(
                        new Dot(NO_WRITER, siblings.size() + 1),
                        0,
                        OperationId.NONE,
                        elements.type() == KeyType.SET ? null : value,
                        null,
                        new Element(elements.type(), name))));
        return StoredObject.of(VersionVector.of(siblings.getLast().dot()), siblings);
    }
}
