package io.murmur.load.operator;

import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The operator's action that changes the same users on both sides of a network partition.
final class UserChanges {

    private static final int TIMEOUT_MILLIS = 8_000;
    private static final String SECRET = "secret-";

    private final Cluster cluster;
    private final FaultInjector hittable;

    UserChanges(Cluster cluster, FaultInjector hittable) {
        this.cluster = cluster;
        this.hittable = hittable;
    }

    /// One side revokes a password, deletes a user and replaces another. The other side then grants rights to all
    /// three. The revocations must hold, also for an open connection, and the unrelated grant must survive.
    void changeOnBothSides(RandomGenerator random) throws IOException {
        List<Integer> nodes = cluster.shuffled(random);
        int victim = nodes.getFirst();
        int other = nodes.getLast();
        for (String user : List.of("rotated", "deleted", "replaced")) {
            change(other, "SETUSER " + user + " reset on >secret-old ~* +ping");
        }
        for (int node : nodes) {
            awaitReply(node, "AUTH replaced secret-old", "OK");
        }
        List<String> login = List.of("AUTH", "replaced", "secret-old");
        try (Caller open = new Caller(List.of(cluster.fleet().address(victim)), login, TIMEOUT_MILLIS)) {
            if (!open.connect()) {
                throw new IOException(MurmurFleet.name(victim) + " refuses the user replaced");
            }
            changeDuringPartition(victim, other);
            for (int node : nodes) {
                awaitReply(node, "AUTH rotated secret-new", "OK");
                awaitReply(node, "ACL DRYRUN rotated GET key", "OK");
                awaitReply(node, "AUTH rotated secret-old", "WRONGPASS");
                awaitReply(node, "AUTH deleted secret-old", "WRONGPASS");
                awaitReply(node, "AUTH replaced secret-new", "OK");
                awaitReply(node, "AUTH replaced secret-old", "WRONGPASS");
            }
            cluster.await("the connection of the deleted user is closed", () -> isOpen(open) ? "it is open" : "");
        }
        checkLogs(nodes);
    }

    private void changeDuringPartition(int victim, int other) throws IOException {
        cluster.say(MurmurFleet.name(victim) + ": " + NodeFault.CUT_OFF.what());
        hittable.begin(NodeFault.CUT_OFF, Set.of(victim));
        try {
            change(other, "SETUSER rotated <secret-old >secret-new");
            change(other, "DELUSER deleted replaced");
            change(other, "SETUSER replaced on >secret-new +ping");
            for (String user : List.of("rotated", "deleted", "replaced")) {
                change(victim, "SETUSER " + user + " on >secret-old +get");
            }
            awaitReply(other, "AUTH rotated secret-new", "OK");
            awaitReply(victim, "AUTH rotated secret-old", "OK");
        } finally {
            hittable.end(NodeFault.CUT_OFF, Set.of(victim));
        }
    }

    /// Types a password as the user name, and checks that no log has it or any other password.
    private void checkLogs(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            // The audit log has a rate limit, so the refusal may have to be repeated.
            cluster.await("the refusal is logged", () -> {
                awaitReply(node, "AUTH secret-new rotated", "WRONGPASS");
                return logOf(node).contains("(unknown user)") ? "" : "it is not";
            });
            if (logOf(node).contains(SECRET) || ask(node, "ACL LOG").contains(SECRET)) {
                throw new IOException("a log of " + MurmurFleet.name(node) + " shows a password");
            }
        }
    }

    private String logOf(int node) throws IOException {
        return Files.readString(cluster.fleet().logFile(node), StandardCharsets.ISO_8859_1);
    }

    private void change(int node, String words) throws IOException {
        cluster.say("ACL " + words + " at " + MurmurFleet.name(node));
        cluster.await("the user is changed", () -> {
            String reply = ask(node, "ACL " + words);
            return reply.matches("OK|[0-9]") ? "" : reply;
        });
    }

    private void awaitReply(int node, String command, String start) throws IOException {
        cluster.await(MurmurFleet.name(node) + " answers " + command + " with " + start, () -> {
            String reply = ask(node, command);
            return reply.startsWith(start) ? "" : reply;
        });
    }

    private String ask(int node, String command) {
        return cluster.questions().ask(node, command.split(" "));
    }

    private static boolean isOpen(Caller caller) {
        try {
            return "PONG".equals(caller.call("PING"));
        } catch (IOException closed) {
            return false;
        }
    }
}
