package com.example.shop

import io.micronaut.context.ApplicationContext
import java.util.concurrent.TimeUnit
import spock.lang.AutoCleanup
import spock.lang.Specification

class BillingSpec extends Specification {
    @AutoCleanup
    ApplicationContext context = ApplicationContext.run('micronaut.test.resources.scope': 'spock')

    def 'an order is billed'() {
        when:
        context.getBean(Orders).place('40')

        then:
        context.getBean(Billing).bills.poll(1, TimeUnit.MINUTES) == 'bill for 40'
    }
}
