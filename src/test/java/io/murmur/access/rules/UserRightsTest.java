package io.murmur.access.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests what changes of one user give, in sequence and concurrently. Short words stand in for password hashes.
final class UserRightsTest {

    private static final NodeId NODE = new NodeId(1);
    private static final UserRecord APP = edit(null, "on #old ~a &c +@read +set", 10);
    private static final List<String> RULES = List.of(
            ("on off nopass resetpass RESET #p #q #r !p !q ~a ~b %R~a %W~a %rw~b %R~* %W~* allkeys resetkeys &c &d"
                            + " allchannels resetchannels +get -get +set -SET +config -config +config|get -config|get"
                            + " +@read -@read +@write -@dangerous +@all -@all allcommands nocommands clearselectors")
                    .split(" "));

    /// Applies commands that are separated by semicolons. The command `delete` deletes the user.
    private static UserRecord edit(@Nullable UserRecord record, String commands, long millis) {
        UserRecord result = record;
        for (String command : commands.split("; ", -1)) {
            UserRecord change = command.equals("delete")
                    ? WholeUser.replacing(result, null, millis, NODE)
                    : RightsEditor.edit("app", result, List.of(command.split(" ")), millis, Safeguards.ALL);
            result = result == null ? change : result.merge(change);
        }
        return Objects.requireNonNull(result);
    }

    /// Returns a few random rules that are valid for the user with this text.
    private static String randomRules(@Nullable String text, Random random) {
        while (true) {
            List<String> rules = new ArrayList<>();
            for (int left = 1 + random.nextInt(4); left > 0; left--) {
                rules.add(RULES.get(random.nextInt(RULES.size())));
            }
            if (textAfter(text, String.join(" ", rules)) != null) {
                return String.join(" ", rules);
            }
        }
    }

    /// Returns what [UserEditor] makes of the rules, or null if it refuses them.
    private static @Nullable String textAfter(@Nullable String text, String rules) {
        try {
            return User.parse("app", (text == null ? "" : text) + " " + rules).text();
        } catch (MalformedBytes refused) {
            return null;
        }
    }

    @Test
    void changesInSequenceGiveTheTextOfOneServer() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            UserRecord record = new WholeUser(textAfter(null, randomRules(null, random)), 50, NODE);
            for (int step = 0; step < 20; step++) {
                String before = record.text();
                String rules = randomRules(before, random);
                record = edit(record, rules, random.nextInt(100));
                assertEquals(textAfter(before, rules), record.text(), before + " and " + rules);
            }
        }
    }

    @Test
    void mergesInAnyOrderAndSurvivesEncoding() {
        Random random = new Random(2);
        for (int round = 0; round < 100; round++) {
            List<UserRecord> states = new ArrayList<>(List.of(APP));
            for (int step = 0; step < 20; step++) {
                UserRecord a = states.get(random.nextInt(states.size()));
                UserRecord b = states.get(random.nextInt(states.size()));
                UserRecord c = states.get(random.nextInt(states.size()));
                assertEquals(a.merge(b), b.merge(a));
                assertEquals(a.merge(b).merge(c), a.merge(b.merge(c)));
                UserRecord both = a.merge(b);
                assertEquals(both, both.merge(a));
                String command = random.nextInt(15) == 0 ? "delete" : randomRules(both.text(), random);
                states.add(edit(both, command, random.nextInt(100)));
                UserTable table = UserTable.EMPTY.withChange("app", states.getLast());
                assertEquals(table, UserTable.readFrom(new BytesReader(table.encoded()), table.hasRights()));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        !old #new     | +get                                | on #new ~a resetchannels &c -@all +@read +set +get
        !old #new     | #old                                | on #new ~a resetchannels &c -@all +@read +set
        resetpass     | #extra                              | on ~a resetchannels &c -@all +@read +set
        off           | on ~b                               | off #old ~a ~b resetchannels &c -@all +@read +set
        resetkeys ~b  | allkeys                             | on #old ~b resetchannels &c -@all +@read +set
        -get          | +@all                               | on #old ~a resetchannels &c +@all -get
        -get          | -del +get                           | on #old ~a resetchannels &c -@all +@read +set -get -del
        #new          | nopass                              | on #new ~a resetchannels &c -@all +@read +set
        !old -get     | reset on #old ~a &c +@read +set     | on ~a resetchannels &c -@all +@read +set -get
        reset on #new | reset on #new                       | on #new resetchannels -@all
        delete        | reset on #old allkeys +@all         |
        delete; on #x | #extra ~b +del                      | on #x resetchannels -@all
        """)
    void concurrentChangesMergeWhateverTheClocksSay(String first, String second, @Nullable String expected) {
        for (long millis : List.of(1L, 20L, 1_000L)) {
            String merged =
                    edit(APP, first, 100).merge(edit(APP, second, millis)).text();
            assertEquals(wordsOf(expected), wordsOf(merged), merged);
            if (merged != null && merged.contains("-get")) {
                assertTrue(merged.lastIndexOf("-get") > merged.lastIndexOf("+@"), merged);
            }
        }
    }

    private static List<String> wordsOf(@Nullable String text) {
        return text == null ? List.of() : Stream.of(text.split(" ")).sorted().toList();
    }

    @Test
    void laterOfTwoResetsDecidesTheNewPassword() {
        UserRecord merged = edit(APP, "resetpass #a", 100).merge(edit(APP, "resetpass #b", 200));
        assertEquals(List.of("b"), passwordsOf(merged));
    }

    @Test
    void newUserInheritsNothingFromAChangeBesideTheDeletion() {
        UserRecord deleted = edit(APP, "delete", 100).merge(edit(APP, "reset on #other allkeys +@all", 200));
        assertNull(deleted.text());
        assertEquals("on #x resetchannels -@all", edit(deleted, "on #x", 50).text());
    }

    @Test
    void firstChangesOfTheDefaultUserMerge() {
        UserRecord closed = RightsEditor.edit(User.DEFAULT, null, List.of("#root"), 100, Safeguards.ALL);
        UserRecord limited = RightsEditor.edit(User.DEFAULT, null, List.of("-keys"), 200, Safeguards.ALL);
        assertEquals("on #root ~* &* +@all -keys", closed.merge(limited).text());
    }

    @Test
    void rotationsTakeBoundedSpaceAndStayRevoked() {
        List<UserRecord> states = new ArrayList<>(List.of(edit(APP, "#p0", 20)));
        for (int number = 1; number <= 100; number++) {
            states.add(edit(states.getLast(), "#p" + number + "; !p" + (number - 1), 20 + number));
        }
        UserRecord last = states.getLast();
        int entries = last.rights().get(UserRights.Kind.PASSWORDS).entries().size();
        assertEquals(RightsEditor.REMOVED_PASSWORDS_MAX + 2, entries);
        for (UserRecord absent : states) {
            assertEquals(List.of("old", "p100"), passwordsOf(last.merge(edit(absent, "+get", 1_000))));
        }
        assertEquals(List.of("p100"), passwordsOf(last.merge(edit(states.getFirst(), "!old", 1))));
        UserRecord added = edit(states.get(100 - RightsEditor.REMOVED_PASSWORDS_MAX / 2), "#extra", 1_000);
        assertEquals(List.of("old", "p100", "extra"), passwordsOf(last.merge(added)));
    }

    @Test
    void tellsADeletionFromOtherChanges() {
        UserRecord again = edit(APP, "delete; on", 100);
        assertTrue(again.hasDeletionOf(APP));
        assertFalse(edit(again, "reset", 200).hasDeletionOf(again));
        assertFalse(edit(new WholeUser("on", 100, NODE), "reset", 200).hasDeletionOf(new WholeUser("on", 50, NODE)));
    }

    private static List<String> passwordsOf(UserRecord record) {
        return User.parse("app", Objects.requireNonNull(record.text())).passwords();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        on #p %RW~b               | resetkeys
        on #p %r~b                | resetkeys
        on #p %R~b %W~b           | resetkeys
        on #p +@all -@admin +info | -info
        on #p +@all -@admin +info | -@all
        """)
    void repeatedDefinitionLiftsNoRevocation(String definition, String revocation) {
        UserRecord old = new WholeUser(textAfter(null, definition), 10, NODE);
        UserRecord revoked = edit(old, revocation, 20);

        UserRecord repeated = edit(old, "reset " + definition, 30);

        assertEquals(old.text(), repeated.text());
        assertEquals(revoked.text(), revoked.merge(repeated).text());
    }

    @Test
    void denialWinsOverAGrantWithTheSameTime() {
        UserRecord merged = edit(APP, "-del", 1).merge(edit(APP, "+del", 1));

        assertEquals(edit(APP, "-del", 1).text(), merged.text());
    }

    @Test
    void repeatedDefinitionKeepsTheDenialOfAGrantThatItSpares() {
        UserRecord denied = edit(APP, "+set; -set", 20);
        UserRecord repeated = edit(APP, "reset on #old ~a &c +@read +set", 30);

        assertTrue(wordsOf(denied.merge(repeated).text()).contains("-set"));
    }
}
