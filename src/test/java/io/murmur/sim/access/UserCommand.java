package io.murmur.sim.access;

import io.murmur.access.rules.User;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A random `ACL SETUSER` or `ACL DELUSER`, with the rights that it grants and revokes. A right is named by the rule
/// that grants it.
///
/// @param rules the rules of `ACL SETUSER`, or null for `ACL DELUSER`
record UserCommand(@Nullable List<String> rules, Set<String> granted, Set<String> revoked) {

    static final String EXISTS = "exists";
    static final List<String> RIGHTS = List.of(EXISTS, "on", "#p", "#q", "#r", "~a", "~b", "&c", "+get", "+set");

    /// Returns the rights of a user with this text.
    static Set<String> rightsOf(@Nullable String text) {
        Set<String> rights = new LinkedHashSet<>();
        if (text != null) {
            rights.add(EXISTS);
            rights.addAll(List.of(text.split(" ")));
            rights.retainAll(RIGHTS);
        }
        return rights;
    }

    /// Returns a command that is valid for the user with this text.
    static UserCommand next(@Nullable String text, RandomGenerator random) {
        Set<String> held = rightsOf(text);
        if (text != null && random.nextInt(12) == 0) {
            return new UserCommand(null, Set.of(), Set.copyOf(RIGHTS));
        }
        List<String> rules = new ArrayList<>();
        Set<String> granted = new LinkedHashSet<>(Set.of(EXISTS));
        Set<String> revoked = new LinkedHashSet<>();
        String right = RIGHTS.get(1 + random.nextInt(RIGHTS.size() - 1));
        int choice = random.nextInt(8);
        if (choice == 0) {
            // A script applies the definition that this node has. That neither grants nor revokes a held right.
            rules.add("reset");
            RIGHTS.stream().skip(1).forEach(each -> (held.contains(each) ? rules : revoked).add(each));
        } else if (choice == 1) {
            rules.addAll(List.of("resetpass", "#p"));
            revoked.addAll(held.contains("#p") ? List.of("#q", "#r") : List.of("#p", "#q", "#r"));
            granted.addAll(held.contains("#p") ? List.of() : List.of("#p"));
        } else if (choice < 5 && (held.contains(right) || !right.startsWith("#"))) {
            rules.add(revocationOf(right));
            revoked.addAll(right.startsWith("~") ? List.of("~a", "~b") : List.of(right));
        } else {
            rules.add(right);
            granted.add(right);
        }
        return new UserCommand(rules, granted, revoked);
    }

    private static String revocationOf(String right) {
        return switch (right.charAt(0)) {
            case '#' -> "!" + right.substring(1);
            case '+' -> "-" + right.substring(1);
            case '~' -> "resetkeys";
            case '&' -> "resetchannels";
            default -> "off";
        };
    }

    /// Returns the user's text after this command on a single server.
    @Nullable
    String appliedTo(@Nullable String text) {
        return rules == null
                ? null
                : User.parse("", (text == null ? "" : text) + " " + String.join(" ", rules))
                        .text();
    }
}
