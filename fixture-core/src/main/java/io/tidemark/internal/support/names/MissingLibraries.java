package io.tidemark.internal.support.names;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;

/**
 * Names the libraries that a project lacks, with the line that mends its build. Tidemark cannot bring them without changing the
 * versions of other projects. These are warnings, because a test may need neither a log nor a client in this JVM.
 */
public final class MissingLibraries {
    private static final String JACKSON = "com/fasterxml/jackson/databind/ObjectMapper.class";
    private static final String CLIENTS = "org/apache/kafka/clients/producer/Producer.class";
    private static final String JOSE = "org/jose4j/jwt/JwtClaims.class";

    private final ClassLoader loader;

    MissingLibraries(ClassLoader loader) {
        this.loader = loader;
    }

    public static MissingLibraries ofProject() {
        return new MissingLibraries(MissingLibraries.class.getClassLoader());
    }

    /** Warns on the console, once in a JVM, if the project has a logger that its SLF4J does not find. */
    public void warnOfLostLog() {
        if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
            forLog().ifPresent(line -> RunProperties.warnOnce("slf4j", line));
        }
    }

    /** Warns on the console, once in a JVM, if kafka-clients cannot log in with a token. */
    public void warnOfTokenLogin(boolean isSigned) {
        forTokenLogin(isSigned).ifPresent(line -> RunProperties.warnOnce(isSigned ? "jose4j" : "jackson", line));
    }

    /** Warns on the console, once in a JVM, if kafka-clients is too old to log in with SASL on this JDK. */
    public void warnOfSaslLogin() {
        forSaslLogin().ifPresent(line -> RunProperties.warnOnce("sasl", line));
    }

    public boolean lacksJackson() {
        return !has(JACKSON);
    }

    Optional<String> forLog() {
        if (has("org/slf4j/spi/SLF4JServiceProvider.class")
                || has("org/slf4j/impl/StaticLoggerBinder.class")
                || !has("META-INF/services/org.slf4j.spi.SLF4JServiceProvider")) {
            return Optional.empty();
        }
        return Optional.of(
                "Tidemark: nothing is logged. Your logger needs slf4j-api 2, but the build has chosen 1.7, which"
                        + " kafka-clients brings." + remedy(List.of("org.slf4j:slf4j-api:2.0.20")));
    }

    /** Clients without the class that is looked for call {@code Subject.getSubject}, which the JDK refuses (KIP-1006). */
    Optional<String> forSaslLogin() {
        if (!has(CLIENTS) || has("org/apache/kafka/common/internals/SecurityManagerCompatibility.class")) {
            return Optional.empty();
        }
        return Optional.of(
                "Tidemark: the SASL login of the clients in this JVM will fail with \"getSubject is not supported\", because your"
                        + " kafka-clients is too old for this JDK. Use 3.9.2 or later."
                        + remedy(List.of("org.apache.kafka:kafka-clients:3.9.2")));
    }

    Optional<String> forTokenLogin(boolean isSigned) {
        List<String> lacking = new ArrayList<>();
        if (lacksJackson()) {
            lacking.add("com.fasterxml.jackson.core:jackson-databind:2.23.1");
        }
        if (isSigned && !has(JOSE)) {
            lacking.add("org.bitbucket.b_c:jose4j:0.9.7");
        }
        if (lacking.isEmpty() || !has(CLIENTS)) {
            return Optional.empty();
        }
        return Optional.of(
                "Tidemark: the OAUTHBEARER login of your application's clients will fail with NoClassDefFoundError,"
                        + " because kafka-clients does not bring the libraries that it needs for it."
                        + remedy(lacking));
    }

    private static String remedy(List<String> artifacts) {
        StringBuilder maven = new StringBuilder(" With Maven, add ");
        StringBuilder gradle = new StringBuilder(". With Gradle, add");
        for (String artifact : artifacts) {
            maven.append(artifact.replaceFirst(
                    "(.+):(.+):(.+)",
                    "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>"));
            gradle.append(" runtimeOnly(\"").append(artifact).append("\")");
        }
        return maven.append(gradle).toString();
    }

    private boolean has(String resource) {
        return loader.getResource(resource) != null;
    }
}
