package io.murmur.sim.spec;

import io.murmur.resp.Request;
import java.util.List;

/// One write of a key. Each verb uses only some of the arguments.
///
/// @param names the distinct names of elements
/// @param number the value, score or increment
/// @param atMillis the expiry time
record Command(Verb verb, List<String> names, long number, long atMillis) {
    Command {
        names = List.copyOf(names);
    }

    Request toRequest(String key) {
        return Request.of(line(key).split(" ", -1));
    }

    private String line(String key) {
        var line = new StringBuilder(verb.template());
        names.forEach(name -> line.append(verb.templateOfName().replace("%m", name)));
        return line.toString()
                .replace("%k", key)
                .replace("%n", Long.toString(number))
                .replace("%t", Long.toString(atMillis))
                .replace("%c", Integer.toString(names.size()));
    }

    @Override
    public String toString() {
        return line("k");
    }
}
