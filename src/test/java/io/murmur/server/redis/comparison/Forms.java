package io.murmur.server.redis.comparison;

import io.murmur.server.redis.comparison.Syntax.Argument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Expands the syntax of a command into forms: sequences of keywords and of places for values.
///
/// Each argument of the command has several choices, such as "absent", `NX` and `XX`. The first choice is the default.
final class Forms {

    /// A keyword, or a place for a value.
    ///
    /// @param type `token`, `count`, or the type of the value
    /// @param name the keyword, the count as text, or the name of the argument
    /// @param repetition 1 in the second occurrence of an argument that can be repeated, otherwise 0
    record Place(String type, String name, int repetition) {

        boolean isToken() {
            return type.equals("token");
        }
    }

    private final List<List<List<Place>>> choices;

    Forms(Syntax syntax) {
        choices = choicesOfEach(syntax.arguments(), 0);
    }

    /// Returns the default form, followed by all forms that differ from it in one argument.
    List<List<Place>> simple() {
        List<List<Place>> forms = new ArrayList<>(List.of(join(defaults())));
        for (int i = 0; i < choices.size(); i++) {
            for (List<Place> choice : otherChoices(i)) {
                forms.add(join(with(defaults(), i, choice)));
            }
        }
        return forms;
    }

    /// Returns the form with all options, and the forms with two options: each pair in both orders, each option
    /// twice, and options that exclude each other.
    List<List<Place>> combined() {
        List<List<Place>> forms = new ArrayList<>();
        forms.add(join(choices.stream().map(List::getLast).toList()));
        for (int i = 0; i < choices.size(); i++) {
            for (int j = i; j < choices.size(); j++) {
                addPairs(i, j, forms);
            }
        }
        return forms;
    }

    private void addPairs(int i, int j, List<List<Place>> forms) {
        for (List<Place> first : otherChoices(i)) {
            for (List<Place> second : otherChoices(j)) {
                boolean areOptions = isOption(i, first) && isOption(j, second);
                if (i != j) {
                    forms.add(join(with(with(defaults(), i, first), j, second)));
                }
                if (areOptions) {
                    forms.add(join(with(defaults(), i, join(List.of(second, first)))));
                }
            }
        }
    }

    private boolean isOption(int argument, List<Place> choice) {
        return choices.get(argument).getFirst().isEmpty() && choice.getFirst().isToken();
    }

    private List<List<Place>> defaults() {
        return choices.stream().map(List::getFirst).toList();
    }

    private List<List<Place>> otherChoices(int argument) {
        return choices.get(argument).stream().skip(1).toList();
    }

    private static List<List<Place>> with(List<List<Place>> chosen, int argument, List<Place> choice) {
        List<List<Place>> changed = new ArrayList<>(chosen);
        changed.set(argument, choice);
        return changed;
    }

    /// Returns the choices of each argument. A count such as `numkeys` is merged with the argument that it counts.
    private static List<List<List<Place>>> choicesOfEach(List<Argument> arguments, int repetition) {
        List<List<List<Place>>> all = new ArrayList<>();
        boolean isCounted = false;
        for (Argument argument : arguments) {
            if (argument.name().matches("num(keys|fields|ids)")) {
                isCounted = true;
                continue;
            }
            List<List<Place>> choices = new ArrayList<>(occurrencesOf(argument, repetition));
            if (argument.isOptional()) {
                choices.addFirst(List.of());
            }
            all.add(isCounted ? choices.stream().map(Forms::withCount).toList() : choices);
            isCounted = false;
        }
        return all;
    }

    private static List<Place> withCount(List<Place> counted) {
        int count = counted.isEmpty() ? 0 : counted.getLast().repetition() + 1;
        return join(List.of(List.of(new Place("count", Integer.toString(count), 0)), counted));
    }

    /// Returns the ways to write an argument once, and twice if it can be repeated.
    private static List<List<Place>> occurrencesOf(Argument argument, int repetition) {
        List<Place> token = argument.token().isEmpty() ? List.of() : List.of(new Place("token", argument.token(), 0));
        List<List<Place>> once = product(List.of(List.of(token), bodiesOf(argument, repetition)));
        if (!argument.flags().contains("multiple")) {
            return once;
        }
        List<Place> separator = argument.flags().contains("multiple_token") ? token : List.of();
        List<List<Place>> seconds = new ArrayList<>(bodiesOf(argument, 1));
        Collections.rotate(seconds, 1);
        List<List<Place>> occurrences = new ArrayList<>(once);
        for (int i = 0; i < once.size(); i++) {
            occurrences.add(join(List.of(once.get(i), separator, seconds.get(i))));
        }
        return occurrences;
    }

    private static List<List<Place>> bodiesOf(Argument argument, int repetition) {
        return switch (argument.type()) {
            case "pure-token" -> List.of(List.of());
            case "block" -> product(choicesOfEach(argument.parts(), repetition));
            case "oneof" ->
                argument.parts().stream()
                        .flatMap(part -> occurrencesOf(part, repetition).stream())
                        .toList();
            default -> List.of(List.of(new Place(argument.type(), argument.name(), repetition)));
        };
    }

    private static List<List<Place>> product(List<List<List<Place>>> factors) {
        Stream<List<Place>> forms = Stream.of(List.of());
        for (List<List<Place>> factor : factors) {
            forms = forms.flatMap(start -> factor.stream().map(choice -> join(List.of(start, choice))));
        }
        return forms.toList();
    }

    private static List<Place> join(List<List<Place>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }
}
