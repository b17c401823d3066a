package io.tidemark.chaos;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Marks a test that uses a real PostgreSQL, MariaDB or Redis. It runs in the gate, and finds its server in {@link Servers}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("stores")
@ExtendWith(Servers.class)
public @interface NeedsServers {}
