package com.example.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Purchase {
    @Id
    String item = "";

    String status = "";

    static Purchase of(String item, String status) {
        Purchase purchase = new Purchase();
        purchase.item = item;
        purchase.status = status;
        return purchase;
    }
}
