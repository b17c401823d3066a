Feature: Billing

  Scenario: An order is billed
    When order-3 is placed for 50 euros
    Then order-3 has the bill "bill for 50"

  Scenario: The next scenario has the same cluster
    When order-4 is placed for 60 euros
    Then order-4 has the bill "bill for 60"
