package io.tidemark.samples.spring.steps;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.cucumber.java.en.Then;
import io.cucumber.java.en.When;
import io.cucumber.spring.CucumberContextConfiguration;
import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@CucumberContextConfiguration
@SpringBootTest
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
public class BillingSteps {
    @Autowired
    Cluster cluster;

    @When("{word} is placed for {int} euros")
    public void place(String order, int euros) throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        producer.send(new ProducerRecord<>("orders", order, Integer.toString(euros)))
                .get();
    }

    @Then("{word} has the bill {string}")
    public void hasBill(String order, String bill) {
        assertThat(cluster.topic("bills")).eventually().readCommitted().hasValuesOfKey(order, bill);
    }
}
