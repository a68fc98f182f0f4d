package io.murmur.backup.load;

import io.murmur.machine.Key;
import io.murmur.resp.Request;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A command for the target cluster, and the number of the database in which it must run.
public record TargetCommand(int database, Request request) {

    /// Returns the command `name key arguments...`, to run in the key's database.
    public static TargetCommand forKey(Key key, String name, Object... arguments) {
        List<Object> allArguments = new ArrayList<>(arguments.length + 2);
        allArguments.add(name);
        allArguments.add(key.name());
        allArguments.addAll(Arrays.asList(arguments));
        return new TargetCommand(key.database(), Resp.requestOf(allArguments));
    }
}
