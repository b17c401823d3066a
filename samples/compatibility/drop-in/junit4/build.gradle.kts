plugins { java }

repositories { mavenLocal(); mavenCentral() }

dependencies {
    testImplementation("junit:junit:4.13.2")
    testImplementation("org.slf4j:slf4j-simple:2.0.17")
    testImplementation("org.testcontainers:kafka:1.21.4")
    testImplementation("io.strimzi:strimzi-test-container:0.113.0")
    testImplementation("org.springframework.kafka:spring-kafka-test:3.3.16")
    testImplementation("io.tidemark:tidemark-drop-in:0.1.0-SNAPSHOT") // the only change to the project
    testRuntimeOnly("org.junit.vintage:junit-vintage-engine:5.12.2")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher:1.12.2")
}

tasks.test { useJUnitPlatform() }

// The same tests with Gradle's runner for JUnit 4, each class in a new JVM. It has no hook for Spring's rule.
tasks.register<Test>("testWithJUnit4") {
    testClassesDirs = sourceSets.test.get().output.classesDirs
    classpath = sourceSets.test.get().runtimeClasspath
    useJUnit()
    forkEvery = 1
    exclude("**/EmbeddedRuleTest*")
}

tasks.withType<Test> {
    val settings = providers.systemPropertiesPrefixedBy("tidemark.").get()
    systemProperties(settings)
    outputs.upToDateWhen { settings.isEmpty() }
    testLogging {
        events("passed", "skipped", "failed", "standard_out", "standard_error")
        setExceptionFormat("full")
    }
}
