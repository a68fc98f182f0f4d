package io.murmur.load.clients;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// The commands and replies on one connection before the client first accesses data, as lines of a transcript for
/// `HandshakeTest`.
///
/// Replies are reduced to the parts that are equal in every run: a port becomes `*`, and long replies are truncated.
/// Two threads use an instance. One adds the client's commands, and the other adds the server's replies.
final class Conversation {

    /// Groups of commands that do not access data.
    private static final Set<String> HANDSHAKE_GROUPS = Set.of("connection", "server", "cluster");

    private static final int ANSWER_CHARACTERS_MAX = 60;
    private static final int BEGINNING_CHARACTERS = 40;

    private final CommandTable commands;
    private final List<String> lines = new ArrayList<>();
    private int unanswered;
    private boolean isOver;

    Conversation(CommandTable commands) {
        this.commands = commands;
    }

    /// Records a command from the client.
    ///
    /// @param shown the command as `ReplyReader` formats it
    synchronized void addCommand(String shown) {
        List<String> words = List.of(shown.substring(2, shown.length() - 2).split("\", \"", -1));
        CommandFacts facts = commands.find(words.getFirst().toUpperCase(Locale.ROOT));
        isOver |= facts != null && !HANDSHAKE_GROUPS.contains(facts.group());
        if (!isOver) {
            unanswered++;
            lines.add("> "
                    + String.join(
                            " ",
                            words.stream()
                                    .map(word -> word.isEmpty() ? "''" : word)
                                    .toList()));
        }
    }

    /// Records the server's reply to the oldest pending command.
    ///
    /// @param shown the reply as `ReplyReader` formats it
    synchronized void addAnswer(String shown) {
        if (unanswered > 0) {
            unanswered--;
            lines.add("< " + pattern(shown));
        }
    }

    private static String pattern(String shown) {
        String flat = shown.replace("\r", "").replace("\n", "\\n").replaceAll("\\b\\d{5,}\\b", "*");
        return flat.length() <= ANSWER_CHARACTERS_MAX ? flat : flat.substring(0, BEGINNING_CHARACTERS) + "*";
    }

    /// Returns the conversations whose commands are not a prefix of another conversation's commands.
    static List<Conversation> different(List<Conversation> all) {
        List<Conversation> kept = new ArrayList<>();
        for (Conversation conversation : all) {
            String commands = conversation.commands();
            if (kept.stream().noneMatch(other -> other.commands().startsWith(commands))) {
                kept.removeIf(other -> commands.startsWith(other.commands()));
                kept.add(conversation);
            }
        }
        return kept.stream()
                .filter(conversation -> !conversation.lines().isEmpty())
                .toList();
    }

    private String commands() {
        return lines().stream().filter(line -> line.startsWith(">")).collect(Collectors.joining("\n"));
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }
}
