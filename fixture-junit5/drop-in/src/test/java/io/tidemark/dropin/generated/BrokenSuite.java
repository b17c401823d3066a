package io.tidemark.dropin.generated;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The source of a test class with a correct application and a test that fails with {@link #ERROR}. */
record BrokenSuite(Layout layout, Mistake mistake) {
    static final String ERROR = "planted error";

    private static final String TOPICS = "{\"orders\", \"bills\"}";
    private static final String OWN = "@KafkaCluster(topics = {@Topic(name = \"orders\"), @Topic(name = \"bills\")})";
    private static final String SET_UP = "@BeforeEach void start(Cluster cluster) { startApplication(cluster); }\n";
    private static final String EMBEDDED_SET_UP =
            "@BeforeEach void start(EmbeddedKafkaBroker broker) { startApplication(DropIn.clusterOf(broker)); }\n";

    /** The annotations of the class, and its members. {@code BODY} and {@code PORT} are replaced. */
    enum Layout {
        PLAIN(OWN, SET_UP + "@Test void bills() throws Exception { BODY }"),
        ORDERED(OWN + " @TestMethodOrder(MethodOrderer.MethodName.class)", SET_UP + """
                static boolean hasCustomer;
                @Test @Incidents({}) @WithoutHabits void addsCustomer() { hasCustomer = true; }
                @Test void bills() throws Exception { Assertions.assertTrue(hasCustomer); BODY }"""),
        PARAMETERIZED_METHOD(
                OWN, SET_UP + "@ParameterizedTest @ValueSource(ints = 1) void bills(int n) throws Exception { BODY }"),
        PARAMETERIZED_CLASS(
                OWN + " @ParameterizedClass @ValueSource(ints = 1)",
                SET_UP + "@Parameter int n; @Test void bills() throws Exception { BODY }"),
        FIXED_PORT_OF_APPLICATION(OWN, SET_UP + """
                static java.net.ServerSocket http;
                @BeforeAll static void listen() throws Exception {
                    http = new java.net.ServerSocket(PORT, 1, java.net.InetAddress.getLoopbackAddress());
                }
                @AfterAll static void close() throws Exception { if (http != null) http.close(); }
                @Test void bills() throws Exception { BODY }"""),
        EMBEDDED(
                "@EmbeddedKafka(partitions = 1, topics = " + TOPICS + ")",
                EMBEDDED_SET_UP + "@Test void bills() throws Exception { BODY }"),
        EMBEDDED_ON_FIXED_PORT(
                "@EmbeddedKafka(partitions = 1, topics = " + TOPICS
                        + ", brokerProperties = \"listeners=PLAINTEXT://localhost:PORT\")",
                EMBEDDED_SET_UP + "@Test void bills() throws Exception { BODY }");

        private final String annotations;
        private final String members;

        Layout(String annotations, String members) {
            this.annotations = annotations;
            this.members = members;
        }
    }

    /** How the test fails after its order is billed. */
    enum Mistake {
        ASSERTION("Assertions.assertEquals(30, 31, ERROR);"),
        TIME_IN_MESSAGE("Assertions.fail(ERROR + \" at \" + java.time.LocalTime.now());"),
        SOFT_ASSERTION("softly.assertThat(31).as(ERROR).isEqualTo(30);"),
        CHECKED_EXCEPTION("throw new java.sql.SQLException(ERROR, \"23505\");"),
        AFTER_EACH("failsAfterEach = true;"),
        ONLY_IN_FIRST_RUN("Assertions.assertNotNull(System.setProperty(getClass().getName(), \"has run\"), ERROR);");

        private final String statement;

        Mistake(String statement) {
            this.statement = statement;
        }
    }

    static List<BrokenSuite> all() {
        return Stream.of(Layout.values())
                .flatMap(layout -> Stream.of(Mistake.values()).map(mistake -> new BrokenSuite(layout, mistake)))
                .toList();
    }

    /** Returns one suite for each layout. Together they have each mistake. */
    static List<BrokenSuite> diagonal() {
        return IntStream.range(0, Layout.values().length)
                .mapToObj(i -> new BrokenSuite(Layout.values()[i], Mistake.values()[i % Mistake.values().length]))
                .toList();
    }

    String className() {
        return layout + "_" + mistake + "_Test";
    }

    String source(int port) {
        return """
                import io.tidemark.Cluster;
                import io.tidemark.dropin.DropIn;
                import io.tidemark.junit5.*;
                import org.junit.jupiter.api.*;
                import org.junit.jupiter.params.*;
                import org.junit.jupiter.params.provider.*;
                import org.springframework.kafka.test.EmbeddedKafkaBroker;
                import org.springframework.kafka.test.context.EmbeddedKafka;

                %s
                class %s extends %s {
                %s
                }
                """.formatted(layout.annotations, className(), BillingBase.class.getName(), layout.members)
                .replace("BODY", "order(); " + mistake.statement)
                .replaceAll("\\bPORT\\b", Integer.toString(port))
                .replaceAll("\\bERROR\\b", '"' + ERROR + '"');
    }
}
