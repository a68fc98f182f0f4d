package io.murmur.sim.spec;

import io.murmur.sim.ScriptedCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Reads keys that get no more writes, before and after each of their expiry times, and checks G12.
///
/// @param onRead receives every read for further checks
record Aftermath(
        ScriptedCluster cluster, Connection client, Findings findings, SplittableRandom random, Reader onRead) {
    private static final long MARGIN_MILLIS = 30;

    @FunctionalInterface
    interface Reader {
        void accept(TestedKey key, long startMillis, View view);
    }

    private record Appointment(long millis, TestedKey key, TruthfulExpiry promise) {}

    void check(List<TestedKey> keys) {
        long lastMillis = cluster.world().wallMillis() + TestedKey.LIFETIME_MILLIS_MAX;
        List<Appointment> appointments = new ArrayList<>();
        for (TestedKey key : keys) {
            View first = read(key);
            if (first != null) {
                var promise = new TruthfulExpiry(first);
                key.times()
                        .subSet(cluster.world().wallMillis(), lastMillis)
                        .forEach(at -> appointments.add(new Appointment(at, key, promise)));
                appointments.add(
                        new Appointment(Math.min(first.expiresAt() - MARGIN_MILLIS, lastMillis), key, promise));
            }
        }
        appointments.sort(Comparator.comparingLong(Appointment::millis));
        appointments.forEach(this::keep);
    }

    private void keep(Appointment appointment) {
        cluster.pass(Math.max(0, appointment.millis() - cluster.world().wallMillis()));
        TestedKey key = appointment.key();
        long startMillis = cluster.world().wallMillis();
        View view = read(key);
        if (view != null) {
            findings.check(
                    "G12",
                    key,
                    appointment.promise().read(startMillis, cluster.world().wallMillis(), view, key.hasFieldTimes()));
        }
    }

    private @Nullable View read(TestedKey key) {
        int node = random.nextInt(cluster.size());
        long startMillis = cluster.world().wallMillis();
        View view = key.isRetired() ? null : client.read(node, key);
        if (view != null) {
            key.log(startMillis, "n" + node + " reads " + view);
            onRead.accept(key, startMillis, view);
        }
        return view;
    }
}
