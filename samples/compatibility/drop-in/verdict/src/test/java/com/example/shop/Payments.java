package com.example.shop;

import org.springframework.data.repository.CrudRepository;

interface Payments extends CrudRepository<Payment, String> {}
