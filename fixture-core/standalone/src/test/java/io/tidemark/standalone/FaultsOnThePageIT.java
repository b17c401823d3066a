package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@code GET /faults} and the live page show the same faults. */
@Tag("slow")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FaultsOnThePageIT {
    private static final Pattern SECTION = Pattern.compile("<section id=\"faults\">.*?</section>", Pattern.DOTALL);
    private static final Pattern ITEM = Pattern.compile("<li>(.*?)</li>");

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http = HttpClient.newHttpClient();
    private StandaloneProcess program;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        program = StandaloneProcess.start(folder, "--brokers", "3", "--topic", "orders:1:3", "--page");
        program.awaitBootstrapServers();
    }

    @AfterEach
    void reset() throws Exception {
        ask("POST", "/reset");
        assertThat(ask("GET", "/faults")).isEmpty();
        assertBothShow();
    }

    @AfterAll
    void stop() {
        program.close();
    }

    @Test
    void theFaultsOfThePageAndOfNodeRequestsAreListedAndHealedById() throws Exception {
        press("Pause: broker 1");
        press("Resume: broker 1");
        press("Stall: broker 2");
        ask("POST", "/brokers/3/kill");
        press("Cut: broker 2");
        JsonNode all = ask("GET", "/faults");
        assertThat(all.findValuesAsText("fault"))
                .containsExactly("pause 1", "stallReplication 2", "kill 3", "isolate 2");
        assertBothShow("stallReplication 2", "kill 3", "isolate 2");

        ask("POST", "/faults/" + all.get(3).get("id") + "/heal");
        assertBothShow("stallReplication 2", "kill 3");
        ask("POST", "/faults/" + all.get(2).get("id") + "/heal");

        assertBothShow("stallReplication 2");
        assertThat(ask("GET", "/brokers/3").get("state").asText()).isEqualTo("running");
    }

    @Test
    void anInjectedFaultIsHealedWhenThePageEndsIt() throws Exception {
        inject("maybe stallPartition 2 orders 0");
        inject("kill 3");
        inject("maybe holdMarkers 1");
        inject("slowDisk 1 1ms");
        assertBothShow("maybe stallPartition 2 orders 0", "kill 3", "maybe holdMarkers 1", "slowDisk 1 1ms");

        press("End stall: broker 2");
        press("Start: broker 3");
        assertBothShow("maybe holdMarkers 1", "slowDisk 1 1ms");
        press("Kill: broker 3");
        assertBothShow("maybe holdMarkers 1", "slowDisk 1 1ms", "kill 3");
        press("Heal nodes and links");

        assertBothShow("slowDisk 1 1ms");
        assertThat(ask("GET", "/faults")).hasSize(5);
    }

    @Test
    void aFaultThatThePageHasEndedIsStillReportedIfItCouldNotHappen() throws Exception {
        int leader = ask("GET", "/partitions/orders/0").get("leader").asInt();
        inject("stallPartition " + leader + " orders 0");
        press("End stall: broker " + leader);
        assertBothShow();

        HttpResponse<String> heal = program.send("POST", "/heal");

        assertThat(heal.statusCode()).isEqualTo(409);
        assertThat(heal.body()).contains("never triggered");
    }

    private void assertBothShow(String... texts) throws Exception {
        List<String> inForce = new ArrayList<>();
        List<String> items = new ArrayList<>();
        for (JsonNode fault : ask("GET", "/faults")) {
            if (!fault.get("healed").asBoolean()) {
                inForce.add(fault.get("fault").asText());
                items.add(fault.get("id") + ": " + fault.get("fault").asText());
            }
        }
        assertThat(inForce).containsExactly(texts);
        String section = SECTION.matcher(onPage("GET", "view"))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        assertThat(ITEM.matcher(section).results().map(item -> item.group(1))).isEqualTo(items);
    }

    private void press(String button) throws Exception {
        String query = "cluster=" + ask("GET", "/").get("clusterId").asText() + "&button="
                + URLEncoder.encode(button, StandardCharsets.UTF_8);
        assertThat(onPage("POST", "press?" + query)).isEqualTo("done");
    }

    private String onPage(String method, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(program.printed().get("page.url") + path))
                .method(method, BodyPublishers.noBody())
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private void inject(String text) throws Exception {
        read(program.send("POST", "/faults", BodyPublishers.ofString(text)));
    }

    private JsonNode ask(String method, String path) throws Exception {
        return read(program.send(method, path));
    }

    private JsonNode read(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json.readTree(response.body());
    }
}
