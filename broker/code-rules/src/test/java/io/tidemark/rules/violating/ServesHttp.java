package io.tidemark.rules.violating;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;

/** Creates an HTTP server without the guard. */
public class ServesHttp {
    HttpServer create() throws IOException {
        return HttpServer.create();
    }
}
