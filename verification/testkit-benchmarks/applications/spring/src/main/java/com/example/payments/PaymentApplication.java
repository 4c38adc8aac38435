package com.example.payments;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Charges each order, and stores the payment in a database. */
@SpringBootApplication
class PaymentApplication {}
