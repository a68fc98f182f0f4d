package io.murmur.server.redis.comparison;

import io.murmur.server.redis.comparison.Forms.Place;
import io.murmur.server.redis.comparison.Samples.Values;
import io.murmur.server.redis.comparison.Variant.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Generates the variants of one command. Each simple form of [Forms] is sent:
///
/// - as it is, with keywords in lower case, cut off after each word, and with a surplus word
/// - with a key that is missing, that expires, or that has another type
/// - with each other value of [Samples] in each place, and with an unknown keyword in place of each keyword
/// - with a wrong value together with a wrong key, which shows the order of the checks
///
/// Each combined form is sent as it is, and with a missing key.
final class Variants {

    private final Syntax command;
    private final Samples samples;
    private final Map<List<String>, Variant> variants = new LinkedHashMap<>();

    /// Identifies the places whose other values have been generated, because most places occur in many forms.
    private final Set<List<Object>> variedPlaces = new HashSet<>();

    private Variants(Syntax command, Samples samples) {
        this.command = command;
        this.samples = samples;
    }

    static List<Variant> of(Syntax command, Samples samples) {
        Variants generator = new Variants(command, samples);
        Forms forms = new Forms(command);
        forms.simple().forEach(form -> generator.add(generator.fill(form), Kind.SIMPLE));
        forms.combined().forEach(form -> generator.add(generator.fill(form), Kind.COMBINED));
        forms.combined().forEach(form -> generator.addWithKeys(form, generator.fill(form), List.of("missing")));
        forms.simple().forEach(generator::addAltered);
        return List.copyOf(generator.variants.values());
    }

    private List<String> fill(List<Place> form) {
        return form.stream()
                .map(place -> {
                    List<String> usual = samples.of(command, form, place).usual();
                    return usual.get(Math.min(place.repetition(), usual.size() - 1));
                })
                .toList();
    }

    private void addAltered(List<Place> form) {
        List<String> arguments = fill(form);
        List<String> lowerCase = IntStream.range(0, form.size())
                .mapToObj(i -> form.get(i).isToken() ? arguments.get(i).toLowerCase(Locale.ROOT) : arguments.get(i))
                .toList();
        add(lowerCase, Kind.ALTERED);
        IntStream.range(0, form.size()).forEach(length -> add(arguments.subList(0, length), Kind.ALTERED));
        List<String> surplus = new ArrayList<>(arguments);
        surplus.add("x");
        add(surplus, Kind.ALTERED);
        int key = indexOfSourceKey(form, arguments);
        String source = key < 0 ? "" : arguments.get(key);
        List<String> wrongKeys = List.of("missing", source.equals("hash") ? "list" : "hash");
        addWithKeys(form, arguments, wrongKeys);
        addWithKeys(form, arguments, List.of(source + "2"));
        for (int i = 0; i < form.size(); i++) {
            Place place = form.get(i);
            Values values = samples.of(command, form, place);
            if (!variedPlaces.add(List.of(place, values, i == 0 ? "" : form.get(i - 1)))) {
                continue;
            }
            for (String other : values.others()) {
                add(with(arguments, i, other), Kind.ALTERED);
            }
            if (i != key) {
                addWithKeys(form, with(arguments, i, values.others().getFirst()), wrongKeys);
            }
        }
    }

    /// Adds a variant for each of `keys`, in place of the first key that the command reads.
    private void addWithKeys(List<Place> form, List<String> arguments, List<String> keys) {
        int index = indexOfSourceKey(form, fill(form));
        if (index >= 0) {
            keys.forEach(key -> add(with(arguments, index, key), Kind.ALTERED));
        }
    }

    private static int indexOfSourceKey(List<Place> form, List<String> arguments) {
        return IntStream.range(0, form.size())
                .filter(i ->
                        form.get(i).type().equals("key") && !arguments.get(i).equals("target"))
                .findFirst()
                .orElse(-1);
    }

    private static List<String> with(List<String> arguments, int index, String value) {
        List<String> changed = new ArrayList<>(arguments);
        changed.set(index, value);
        return changed;
    }

    private void add(List<String> arguments, Kind kind) {
        List<String> words = new ArrayList<>(Variant.split(command.name()));
        words.addAll(arguments);
        variants.putIfAbsent(words, new Variant(command, words, kind));
    }
}
