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
    private final AccessLog log;
    private final CommandTable table;

    public UserCommands(ServerFacts server, Users users, AccessLog log, CommandTable table) {
        this.server = server;
        this.users = users;
        this.log = log;
        this.table = table;
    }

    /// Registers the handlers of these commands in `registry`. Commands that a client pipelines after a login wait
    /// until the password has been checked.
    public void registerIn(CommandRegistry registry) {
        var login = new LoginCommands(server, users, log);
        registry.serveAfterEarlier("AUTH", login::auth)
                .serveAfterEarlier("HELLO", login::hello)
                .serveInTransaction("RESET", login::reset);
        var queries = new AclQueries(users, log, table, server.wallClock());
        registry.serve("ACL CAT", queries::categories)
                .serve("ACL DRYRUN", queries::dryRun)
                .serve("ACL GENPASS", queries::generatePassword)
                .serve("ACL GETUSER", queries::user)
                .serve("ACL LIST", queries::list)
                .serve("ACL LOG", queries::log)
                .serve("ACL USERS", queries::names)
                .serve("ACL WHOAMI", queries::whoAmI);
        var changes = new AclChanges(users);
        registry.serveAfterEarlier("ACL DELUSER", changes::delete).serveAfterEarlier("ACL SETUSER", changes::set);
    }
}
