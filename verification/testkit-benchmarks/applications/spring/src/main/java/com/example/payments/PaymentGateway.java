package com.example.payments;

/** The service that moves the money. */
interface PaymentGateway {

    /**
     * Charges an order, and returns the receipt. Another call for the same order returns the same receipt.
     *
     * @throws IllegalStateException if the service is busy
     */
    String charge(String order);
}
