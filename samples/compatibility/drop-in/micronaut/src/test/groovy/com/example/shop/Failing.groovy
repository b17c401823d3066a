package com.example.shop

/** For a run that checks the evidence. */
class Failing extends BillingSpec {
    def 'a bill comes without an order'() {
        expect:
        context.getBean(Billing).bills.contains('bill for 0')
    }
}
