plugins {
    kotlin("jvm") version "2.4.21" // for tests in Java only: java
}

java.toolchain.languageVersion = JavaLanguageVersion.of(25)

repositories {
    mavenLocal { content { includeGroup("io.tidemark") } }
    mavenCentral()
}

dependencies {
    implementation("org.apache.kafka:kafka-clients:4.4.0")
    testImplementation(platform("io.tidemark:tidemark-bom:0.1.0-SNAPSHOT"))
    testImplementation("io.tidemark:tidemark-fixture-junit5")
    testImplementation("org.junit.jupiter:junit-jupiter:6.1.3")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
    testRuntimeOnly("org.slf4j:slf4j-simple:2.0.20") // or your application's logger
}

tasks.test {
    useJUnitPlatform()
    val settings = providers.systemPropertiesPrefixedBy("tidemark.").get()
    systemProperties(settings)
    outputs.upToDateWhen { settings.isEmpty() }
    systemProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn")
    systemProperty("org.slf4j.simpleLogger.log.org.apache.kafka", "error")
    testLogging {
        events("passed", "skipped", "failed", "standard_out", "standard_error")
        setExceptionFormat("full")
    }
}
