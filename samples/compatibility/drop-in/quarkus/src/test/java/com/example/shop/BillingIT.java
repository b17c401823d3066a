package com.example.shop;

import io.quarkus.test.junit.QuarkusIntegrationTest;

/** The same tests, with the packaged application in another process. */
@QuarkusIntegrationTest
class BillingIT extends BillingTest {}
