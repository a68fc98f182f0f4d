package io.murmur.protection;

import io.murmur.access.ConfiguredUser;
import io.murmur.access.UserStore;
import io.murmur.access.Users;
import io.murmur.access.exchange.UserExchange;
import io.murmur.access.rules.UserTable;
import io.murmur.actor.Inbox;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Outbox;
import io.murmur.actor.access.UserActor;
import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.config.settings.PekkoSettings;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.storage.DurableFile;
import io.murmur.watch.NodeGuardian;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the users of this node in memory, persists them in a file of the data directory, and synchronizes them with
/// the other nodes. Thread-safe.
///
/// A node does not start if the file cannot be read. Without the file, the node might accept clients that an ACL
/// command has locked out. A rejected alternative is to fetch the users from the other nodes. The node would then
/// stay closed for as long as it reaches no other node, and the operator could do nothing about it.
public final class SharedUsers implements UserStore {

    /// The name of the file in the data directory.
    public static final String FILE = "users";

    private static final Logger LOG = LoggerFactory.getLogger(SharedUsers.class);
    private static final int FORMAT = 1;
    /// The format of a table that [UserTable#hasRights]. Others keep the first format, which older
    /// releases can read.
    private static final int FORMAT_WITH_RIGHTS = 2;
    /// The maximum number of queued messages. Further messages are dropped, and later rounds send their content
    /// again.
    private static final int QUEUE_CAPACITY = 256;

    private static final long COMPARE_TIMEOUT_SECONDS = 5;

    private final DurableFile file;
    private final Inbox<UserActor.Command> inbox = new Inbox<>(QUEUE_CAPACITY);
    private final Users users;
    private volatile CommonFeatures features = _ -> false;
    private volatile boolean hasReceivedUsers;
    private volatile String clusterId = "";
    private volatile BooleanSupplier isConfirmed = () -> false;

    /// @param configured the users in the configuration
    /// @throws IOException with a message for the operator if the file cannot be read
    public SharedUsers(DurableFile file, Collection<ConfiguredUser> configured, NodeId self) throws IOException {
        this.file = file;
        this.users = new Users(configured, this, self, InstantSource.system());
    }

    public Users users() {
        return users;
    }

    /// Returns the inbox for messages about users from other nodes.
    public Inbox<UserActor.Command> inbox() {
        return inbox;
    }

    /// Starts to synchronize the users with other nodes.
    ///
    /// @param otherMembers all other members
    /// @param interval the interval at which this node compares its users with one other member
    /// @param confirmed whether another member has confirmed that no other process runs as this node
    public void start(
            ActorRef<NodeGuardian.Command> guardian,
            ClusterId cluster,
            Supplier<List<NodeId>> otherMembers,
            Predicate<NodeId> isReachable,
            Duration interval,
            Outbox outbox,
            CommonFeatures commonFeatures,
            BooleanSupplier confirmed) {
        clusterId = cluster.toString();
        features = commonFeatures;
        isConfirmed = confirmed;
        var userExchange = new UserExchange(otherMembers, isReachable, new SplittableRandom(), Safeguards.ALL);
        NodeGuardian.start(
                guardian,
                UserActor.create(
                        new UserActor.Dependencies(
                                userExchange,
                                interval,
                                users::savedTable,
                                this::mergeRemoteUsers,
                                outbox,
                                NodeClock.SYSTEM),
                        inbox),
                "users",
                DispatcherSelector.fromConfig(PekkoSettings.BACKGROUND_DISPATCHER));
    }

    /// Fetches the users from the reachable members, so that this node does not accept a user who was locked out
    /// while the node was down. Waits a few seconds at most.
    public void fetchUsersFrom(List<NodeId> reachable) throws InterruptedException {
        CompletableFuture<Void> compared = new CompletableFuture<>();
        inbox.offer(new UserActor.Command.CompareWith(reachable, compared));
        try {
            compared.get(COMPARE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException failure) {
            LOG.warn("Not all nodes have reported their users within {} s", COMPARE_TIMEOUT_SECONDS);
        }
    }

    private void mergeRemoteUsers(UserTable remoteTable) {
        // A user can be set only if all nodes support shared users. So they all do, even if this node has not yet
        // heard from each of them.
        hasReceivedUsers = true;
        users.merge(remoteTable);
        try {
            users.save();
        } catch (IOException failed) {
            LOG.error("{} cannot be written: {}", file.path(), failed.getMessage());
        }
    }

    /// Reads the users that ACL commands have set from a data directory that is not open. Returns an empty table if
    /// this process may not read the file.
    ///
    /// @throws IOException with a message for the operator if the file is damaged
    static UserTable readTableFrom(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return Files.isReadable(file) ? read(new DurableFile(file)) : UserTable.EMPTY;
    }

    @Override
    public UserTable read() throws IOException {
        return read(file);
    }

    private static UserTable read(DurableFile file) throws IOException {
        try {
            byte[] stored = file.read();
            return stored == null ? UserTable.EMPTY : decode(stored);
        } catch (IOException | MalformedBytes unreadable) {
            throw new IOException(
                    "the file " + file.path() + " holds the users of the cluster, but it cannot be read: "
                            + unreadable.getMessage()
                            + ". Copy the file from the data directory of another node, or from a copy of a data"
                            + " directory; it is the same on all nodes. If there is no copy, delete the file and"
                            + " set the users again",
                    unreadable);
        }
    }

    private static UserTable decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int format = in.u8();
        if (format != FORMAT && format != FORMAT_WITH_RIGHTS) {
            throw new MalformedBytes("users of format " + format + " are not known to this version");
        }
        UserTable table = UserTable.readFrom(in, format == FORMAT_WITH_RIGHTS);
        in.expectEnd();
        return table;
    }

    @Override
    public void checkChangeAllowed() throws IOException {
        if (!hasReceivedUsers && !features.has(Feature.SHARED_USERS)) {
            throw new IOException("not all nodes of the cluster support users yet: upgrade the others first");
        } else if (!isConfirmed.getAsBoolean()) {
            throw new TemporarilyUnavailable(
                    "no other node has confirmed yet that no copy of this node is running; not executed, start"
                            + " another node, or send the command to a running one");
        }
    }

    @Override
    public void write(UserTable table) throws IOException {
        byte[] encoded = table.encoded();
        int format = table.hasRights() ? FORMAT_WITH_RIGHTS : FORMAT;
        file.write(new BytesWriter(1 + encoded.length).u8(format).raw(encoded).toByteArray());
    }

    @Override
    public boolean supportsRights() {
        return features.has(Feature.USER_RIGHTS);
    }

    @Override
    public String clusterId() {
        return clusterId;
    }

    @Override
    public CompletionStage<Void> onChanged() {
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        inbox.offer(new UserActor.Command.AnnounceChange(settled));
        // The actor notices a timeout only in its next round, and a full inbox drops the command.
        return settled.completeOnTimeout(false, UserExchange.MAJORITY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(isOnMajority -> {
                    if (!isOnMajority) {
                        LOG.warn("A change of a user is not yet stored on a majority of the nodes");
                    }
                });
    }
}
