package io.murmur.load.upgrade;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import java.io.IOException;
import java.util.List;

/// Checks the users that the release has stored. One user keeps its password throughout. Another loses a password
/// after each stage, through each node in turn, so that both versions revoke and both learn of revocations.
final class Logins {

    private static final String STEADY = "steady";
    private static final String ROTATED = "rotated";

    private final AdminClient questions;
    private final Findings findings;
    private int rotations;

    Logins(AdminClient questions, Findings findings) {
        this.questions = questions;
        this.findings = findings;
    }

    /// Creates the users, and waits until all nodes have them.
    void create(List<Integer> nodes) throws IOException {
        for (String user : List.of(STEADY, ROTATED)) {
            set(nodes.getFirst(), "ACL", "SETUSER", user, "on", ">" + password(0), "~*", "+get");
        }
        awaitCurrentPassword(nodes);
    }

    /// Checks that the users still log in, replaces a password, and checks that no node accepts a revoked one.
    void check(String stage, List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            if (!logsIn(node, STEADY, 0) || !logsIn(node, ROTATED, rotations)) {
                findings.fault(stage + ": node " + node + " refuses a user of the release");
            }
        }
        int revoking = nodes.get(rotations % nodes.size());
        set(revoking, "ACL", "SETUSER", ROTATED, "<" + password(rotations), ">" + password(rotations + 1));
        rotations++;
        awaitCurrentPassword(nodes);
        for (int node : nodes) {
            for (int revoked = 0; revoked < rotations; revoked++) {
                if (logsIn(node, ROTATED, revoked)) {
                    findings.fault(stage + ": node " + node + " accepts the revoked " + password(revoked));
                }
            }
        }
        findings.say(stage + ": checked the logins, and a revocation through node " + revoking);
    }

    private void set(int node, String... command) throws IOException {
        questions.await(
                "node " + node + " changes a user",
                () -> questions.ask(node, command).equals("OK"));
    }

    private void awaitCurrentPassword(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            questions.await("node " + node + " has the new password", () -> logsIn(node, ROTATED, rotations));
        }
    }

    private boolean logsIn(int node, String user, int number) {
        return questions.ask(node, "AUTH", user, password(number)).equals("OK");
    }

    private static String password(int number) {
        return "password-" + number;
    }
}
