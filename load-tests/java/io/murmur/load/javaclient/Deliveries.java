package io.murmur.load.javaclient;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// What the workers of [ClientQueue] have done, compared with the jobs that were added.
///
/// @param lost the jobs that no worker has done
/// @param foreign the deliveries under another id than `add` has returned, as for a job that was added twice
/// @param shared the attempts that two workers have got
/// @param redelivered the deliveries after a lease had ended
/// @param repeated the deliveries of jobs that were done already
record Deliveries(int lost, int foreign, int shared, int redelivered, int repeated) {

    /// @param ids the id of each job, by its payload
    /// @param lines the lines of the [QueueWorker]s
    static Deliveries of(List<Long> ids, List<String> lines) {
        Set<Integer> done = new HashSet<>();
        int foreign = 0;
        int redelivered = 0;
        for (String line : lines) {
            String[] fields = line.split(" ", -1);
            int payload = Integer.parseInt(fields[0]);
            if (payload < ids.size() && ids.get(payload) == Long.parseLong(fields[1])) {
                done.add(payload);
            } else {
                foreign++;
            }
            redelivered += fields[2].equals("1") ? 0 : 1;
        }
        int shared = lines.size() - new HashSet<>(lines).size();
        return new Deliveries(
                ids.size() - done.size(), foreign, shared, redelivered, lines.size() - foreign - done.size());
    }

    boolean isCorrect() {
        return lost == 0 && foreign == 0 && shared == 0;
    }
}
