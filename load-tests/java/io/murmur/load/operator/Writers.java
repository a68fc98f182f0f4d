package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.target.Caller;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.random.RandomGenerator;

/// The light load of the drill, with one client for each namespace on each node. Like real programs, the clients use
/// every node that accepts a connection, whether or not it is ready.
final class Writers implements AutoCloseable {

    private static final int THINK_MILLIS_MAX = 600;
    /// The size of the operation mix. Of ten operations, one is a delete. Two are reads, if reads in the namespace
    /// must return all acknowledged writes.
    private static final int DRAWS = 10;

    private static final int READS = 2;
    private static final int DELETE_BACK_MAX = 400;

    private final Fleet fleet;
    private final Ledgers ledgers;
    /// Clients hold the read lock during an operation, so that [#use] can wait for the operations in flight.
    private final ReadWriteLock operating = new ReentrantReadWriteLock(true);

    private List<Kind> used = List.of();
    private volatile boolean isClosed;

    /// Starts the clients. They stay idle until [#use] is called.
    Writers(AdminClient nodes, Ledgers ledgers, long seed) {
        this.fleet = nodes.nodes();
        this.ledgers = ledgers;
        SplittableRandom seeds = new SplittableRandom(seed);
        for (Kind kind : Kind.all()) {
            for (int index = 0; index < fleet.size(); index++) {
                int node = index;
                RandomGenerator random = seeds.split();
                Thread.ofPlatform().daemon().start(() -> work(kind, node, random));
            }
        }
        startApplications(nodes, seeds);
    }

    /// Starts one client of each application at each node. They run while all namespaces with a log are in use.
    private void startApplications(AdminClient nodes, SplittableRandom seeds) {
        for (Application application : ledgers.applications()) {
            for (int node = 0; node < fleet.size(); node++) {
                Caller caller = application.callerAt(nodes, node);
                RandomGenerator random = seeds.split();
                Thread.ofPlatform().daemon().start(() -> run(application, caller, random));
            }
        }
    }

    private void run(Application application, Caller caller, RandomGenerator random) {
        while (!isClosed) {
            Pause.millis(random.nextInt(THINK_MILLIS_MAX));
            operating.readLock().lock();
            try {
                if (used.containsAll(Kind.where(Kind::hasLog)) && caller.connect()) {
                    application.operate(caller, random);
                }
            } catch (IOException failed) {
                ledgers.countError(failed);
            } finally {
                operating.readLock().unlock();
            }
        }
        caller.close();
    }

    /// Restricts the clients to these namespaces. When this method returns, no operation on another namespace is in
    /// flight.
    void use(List<Kind> kinds) {
        operating.writeLock().lock();
        try {
            used = kinds;
        } finally {
            operating.writeLock().unlock();
        }
    }

    private void work(Kind kind, int node, RandomGenerator random) {
        try (Client client = new Client(fleet, node, kind, ledgers)) {
            while (!isClosed) {
                Pause.millis(random.nextInt(THINK_MILLIS_MAX));
                operateIfUsed(client, kind, random);
            }
        }
    }

    private void operateIfUsed(Client client, Kind kind, RandomGenerator random) {
        operating.readLock().lock();
        try {
            if (used.contains(kind)) {
                operate(client, kind, random);
            }
        } finally {
            operating.readLock().unlock();
        }
    }

    private void operate(Client client, Kind kind, RandomGenerator random) {
        int draw = random.nextInt(DRAWS);
        if (draw == 0) {
            client.delete(random.nextInt(DELETE_BACK_MAX));
        } else if (draw <= READS && kind.isSynchronous()) {
            client.read(ledgers.of(kind).recentPage(random));
        } else {
            client.increment();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        use(List.of());
    }
}
