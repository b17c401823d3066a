package com.example.shop;

import org.springframework.kafka.test.context.EmbeddedKafka;

/** Tidemark refuses this config, so the original runs. */
@EmbeddedKafka(topics = "orders", brokerProperties = "config.providers=file")
class ConfigProviderCheck extends Billing {}
