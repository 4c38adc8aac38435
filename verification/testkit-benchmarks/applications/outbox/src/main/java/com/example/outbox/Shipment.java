package com.example.outbox;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Shipment {

    @Id
    String item = "";
}
