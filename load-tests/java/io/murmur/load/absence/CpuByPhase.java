package io.murmur.load.absence;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.ProcessCpu;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Measures the CPU use in each phase: of each node, of this process, and of all other processes. CPU use by other
/// processes inflates the measured latencies.
final class CpuByPhase {

    private static final double MICROS = 1e6;
    private static final double NANOS = 1e9;

    private final MurmurFleet fleet;
    private final Map<Phase, List<Double>> cores = new EnumMap<>(Phase.class);
    private Phase phase = Phase.WARM_UP;
    private Sample begun = new Sample(0, List.of());

    /// The CPU time used so far, in microseconds.
    ///
    /// @param parts the time of each node (0 if it is down), then of this process, then of the whole machine
    private record Sample(long nanos, List<Long> parts) {}

    CpuByPhase(MurmurFleet fleet) {
        this.fleet = fleet;
    }

    /// Records the start of the next phase.
    void enter(Phase next) throws IOException {
        end();
        phase = next;
    }

    /// Records the end of the current phase.
    void end() throws IOException {
        Sample now = sample();
        if (!begun.parts().isEmpty()) {
            double micros = (now.nanos() - begun.nanos()) / NANOS * MICROS;
            List<Double> shares = new ArrayList<>();
            for (int part = 0; part < now.parts().size(); part++) {
                // The CPU time of a killed node is lost, and that of a new process starts at 0.
                shares.add(Math.max(0, now.parts().get(part) - begun.parts().get(part)) / micros);
            }
            double machine = shares.removeLast();
            double known = shares.stream().mapToDouble(Double::doubleValue).sum();
            shares.add(Math.max(0, machine - known));
            cores.put(phase, shares);
        }
        begun = now;
    }

    private Sample sample() throws IOException {
        List<Long> parts = new ArrayList<>();
        for (int node = 0; node < fleet.size(); node++) {
            parts.add(fleet.isRunning(node) ? ProcessCpu.ofProcesses(List.of(fleet.pid(node))) : 0L);
        }
        parts.add(ProcessCpu.ofThisProcess());
        parts.add(ProcessCpu.ofMachine());
        return new Sample(System.nanoTime(), parts);
    }

    /// Describes, for each finished phase, how many cores each node, this process and other processes kept busy.
    Map<Phase, String> words() {
        Map<Phase, String> words = new EnumMap<>(Phase.class);
        cores.forEach((which, shares) -> words.put(
                which,
                shares.stream()
                        .map(share -> String.format(Locale.ROOT, "%.2f", share))
                        .collect(Collectors.joining(" "))));
        return words;
    }
}
