package io.murmur.load.bench;

import io.murmur.load.generator.RoundListener;
import io.murmur.load.meter.ClusterEffort;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.ProcessCpu;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Measures the cost of a round: CPU time of the servers, of the generator and of the machine, the work that
/// the servers did, and their memory at the end.
public final class Meter implements RoundListener {

    private record Reading(long server, long own, long machine, List<Map<ProcessCpu.Task, Long>> threads) {}

    private final List<Long> pids;
    private final ClusterEffort.Source efforts;
    private Reading before = new Reading(0, 0, 0, List.of());
    private Reading after = before;
    private ClusterEffort effort = ClusterEffort.UNKNOWN;
    private long memoryMib;

    /// @param efforts reports the work that the servers have done since they started
    public Meter(List<Long> pids, ClusterEffort.Source efforts) {
        this.pids = pids;
        this.efforts = efforts;
    }

    /// Reads the CPU time first, because reading the other counters uses CPU time.
    @Override
    public void started() {
        try {
            before = read();
        } catch (IOException e) {
            throw new UncheckedIOException("a measured process has exited", e);
        }
        effort = readEffort();
    }

    /// Reads the servers' counters. The result is unknown if the servers are too busy to reply.
    private ClusterEffort readEffort() {
        try {
            return efforts.read();
        } catch (IOException e) {
            return ClusterEffort.UNKNOWN;
        }
    }

    @Override
    public void ended() {
        try {
            after = read();
            for (long pid : pids) {
                memoryMib = Math.max(memoryMib, Usage.memoryMib(pid, "VmRSS"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a measured process has exited", e);
        }
        effort = readEffort().since(effort);
    }

    private Reading read() throws IOException {
        long server = ProcessCpu.ofProcesses(pids);
        long own = ProcessCpu.ofThisProcess();
        long machine = ProcessCpu.ofMachine();
        List<Map<ProcessCpu.Task, Long>> threads = new ArrayList<>();
        for (long pid : pids) {
            threads.add(ProcessCpu.ofTasks(pid));
        }
        return new Reading(server, own, machine, threads);
    }

    BusiestThread busiestThread() {
        return BusiestThread.between(before.threads(), after.threads());
    }

    long serverMicros() {
        return after.server() - before.server();
    }

    long ownMicros() {
        return after.own() - before.own();
    }

    long machineMicros() {
        return after.machine() - before.machine();
    }

    ClusterEffort effort() {
        return effort;
    }

    /// Returns the highest resident memory of any server.
    long memoryMib() {
        return memoryMib;
    }
}
