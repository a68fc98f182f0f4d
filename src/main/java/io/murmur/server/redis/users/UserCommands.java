package io.murmur.server.redis.users;

import io.murmur.access.Users;
import io.murmur.resp.CommandTable;
import io.murmur.server.redis.admin.ServerFacts;
import io.murmur.server.redis.command.AccessLog;
import io.murmur.server.redis.command.CommandRegistry;

/// Registers the commands for logging in and for managing users.
public final class UserCommands {

    private final ServerFacts server;
    private final Users users;
    private final AccessLog accessLog;
    private final CommandTable table;

    public UserCommands(ServerFacts server, Users users, AccessLog accessLog, CommandTable table) {
        this.server = server;
        this.users = users;
        this.accessLog = accessLog;
        this.table = table;
    }

    /// Registers the handlers of these commands in `registry`. Commands that a client pipelines after a login wait
    /// until the password has been checked.
    public void registerIn(CommandRegistry registry) {
        var login = new LoginCommands(server, users, accessLog);
        registry.serveExclusively("AUTH", login::auth)
                .serveExclusively("HELLO", login::hello)
                .serveUnqueued("RESET", login::reset);
        var queries = new AclQueries(users, accessLog, table, server.wallClock());
        registry.serve("ACL CAT", queries::categories)
                .serve("ACL DRYRUN", queries::dryRun)
                .serve("ACL GENPASS", queries::generatePassword)
                .serve("ACL GETUSER", queries::user)
                .serve("ACL LIST", queries::list)
                .serve("ACL LOG", queries::log)
                .serve("ACL USERS", queries::userNames)
                .serve("ACL WHOAMI", queries::whoAmI);
        var changes = new AclChanges(users);
        registry.serveExclusively("ACL DELUSER", changes::delete).serveExclusively("ACL SETUSER", changes::set);
    }
}
