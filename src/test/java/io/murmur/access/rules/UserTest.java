package io.murmur.access.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.KnownCommands;
import io.murmur.bytes.MalformedBytes;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Request;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how ACL rules are parsed and printed, and which commands they allow.
class UserTest {

    private static final CommandTable TABLE = KnownCommands.TABLE;

    @Test
    void decidesAsRedisDoes() throws IOException {
        String rows;
        try (InputStream in = UserTest.class.getResourceAsStream("decisions.txt")) {
            rows = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
        User user = User.withoutPermissions("t");
        for (String row : rows.split("\n", -1)) {
            if (row.startsWith("user ")) {
                user = User.parse("t", row.substring("user ".length()));
            } else if (!row.isEmpty() && !row.startsWith("#")) {
                String verdict = row.substring(0, row.indexOf(':'));
                for (String command : row.substring(row.indexOf(':') + 2).split(", ", -1)) {
                    assertEquals(verdict, verdict(user, command), command + " by " + user.text());
                }
            }
        }
    }

    private static String verdict(User user, String command) {
        Request request = Request.of(command.split(" ", -1));
        CommandFacts subcommand = TABLE.findSubcommand(request);
        CommandFacts facts = subcommand == null ? TABLE.find(request.bytesAt(0)) : subcommand;
        Refusal refusal = user.refusal(Objects.requireNonNull(facts, command), request);
        return refusal == null ? "ok" : refusal.reason() == Refusal.Reason.KEY ? "key" : "command";
    }

    @ParameterizedTest
    @CsvSource({
        "'', off resetchannels -@all",
        "on nopass allkeys allchannels allcommands, on nopass ~* &* +@all",
        "ON ~a ~b ~a +GET +Config|Get, on ~b ~a resetchannels -@all +get +config|get",
        "%R~a %W~a %W~b %RW~c, off ~a %W~b ~c resetchannels -@all",
        "~a ~b %R~* %W~*, off ~* resetchannels -@all",
        "+@all -config|get +config, off resetchannels +@all +config",
        "#h1 #h2 !h1 &x.* on, on #h2 resetchannels &x.* -@all",
        "on nopass ~* +@all reset ~x, off ~x resetchannels -@all",
        "+get nocommands sanitize-payload, off resetchannels -@all",
    })
    void printsTheShortestRules(String rules, String printed) {
        assertEquals(printed, User.parse("t", rules).text());
    }

    private static String messageOf(Executable refused) {
        return String.valueOf(assertThrows(MalformedBytes.class, refused).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"%X~a", "%~a", "~* ~a", "&* &a", "+", "-", "(~a +get)"})
    void errorNamesInvalidRuleAndUser(String rules) {
        String message = messageOf(() -> User.parse("tim", rules));
        String wrong = rules.substring(rules.lastIndexOf(' ') + 1);
        assertTrue(message.contains(wrong.startsWith("+get)") ? "(~a" : wrong), message);
        assertTrue(message.contains("user tim"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"on hunter", "on %hunter", "on !hunter", "on +hunter\t", "#hash (hunter"})
    void errorNamesOnlyThePositionOfAPossiblePassword(String rules) {
        String message = messageOf(() -> User.parse("tim", rules));
        assertTrue(message.contains("...' (rule 2) of user tim") && !message.contains("hunter"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+nosuch", "-nosuch", "+@nosuch", "+config|nosuch", "+get|x"})
    void rejectsUnknownCommandsOnlyInStrictMode(String word) {
        UserEditor strict = new UserEditor(User.withoutPermissions("t"), TABLE);
        String message = messageOf(() -> strict.apply(word));
        assertTrue(message.contains("Unknown command or category name in ACL"), message);
        assertTrue(User.parse("t", word).text().endsWith(word));
    }

    /// After any sequence of rules, parsing the printed text must give the same user. The text must contain each
    /// name at most once.
    @Test
    void printedRulesRoundTrip() {
        List<String> words = new ArrayList<>(List.of(
                "on off nopass resetpass #a #b !a ~* ~a ~b* %R~a %W~a %R~* %W~* allkeys resetkeys &x &* resetchannels"
                        .split(" ", -1)));
        for (String name : "get config config|get client client|kill @all @read @write @fast".split(" ", -1)) {
            words.add("+" + name);
            words.add("-" + name);
        }
        Random random = new Random(20261221);
        for (int round = 0; round < 5_000; round++) {
            UserEditor editor = new UserEditor(User.withoutPermissions("t"), null);
            for (int i = 0; i < 12; i++) {
                String word = words.get(random.nextInt(words.size()));
                try {
                    editor.apply(word);
                } catch (MalformedBytes _) {
                    // The rule adds a pattern after "all", or removes a password that does not exist. The user is
                    // unchanged.
                }
            }
            User user = editor.build();
            assertEquals(user, User.parse("t", user.text()));
            assertTrue(user.commands().size() <= 9, user.text());
        }
    }

    @Test
    void randomTextCausesNoUnexpectedException() {
        Random random = new Random(4711);
        String letters = "~%RW&+-#!@|*()<> agetonf\u00e9\u0000\n\ud800";
        for (int round = 0; round < 50_000; round++) {
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(16); i > 0; i--) {
                text.append(letters.charAt(random.nextInt(letters.length())));
            }
            try {
                User user = User.parse("t", text.toString());
                assertEquals(user.text(), User.parse("t", user.text()).text());
            } catch (MalformedBytes fault) {
                assertFalse(String.valueOf(fault.getMessage()).isEmpty());
            }
        }
    }

    @Test
    void isUnlimitedOnlyWithAllCommandsAndKeys() {
        assertTrue(User.parse("t", "off ~* +@all").isUnlimited());
        assertFalse(User.parse("t", "on nopass %R~* +@all").isUnlimited());
        assertFalse(User.parse("t", "on nopass ~* +@all -get").isUnlimited());
        assertFalse(User.parse("t", "on nopass ~* +@read").isUnlimited());
    }
}
