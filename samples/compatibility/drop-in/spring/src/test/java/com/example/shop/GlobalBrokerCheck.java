package com.example.shop;

/** Needs {@code -Dspring.kafka.global.embedded.enabled=true}, and therefore a run of its own. */
class GlobalBrokerCheck extends Billing {}
