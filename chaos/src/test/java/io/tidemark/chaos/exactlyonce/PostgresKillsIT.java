package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;

@NeedsServers
class PostgresKillsIT extends DatabaseKills {
    private static final String URL = "TIDEMARK_POSTGRES_URL";

    @Override
    String url() {
        return Servers.variable(URL);
    }
}
