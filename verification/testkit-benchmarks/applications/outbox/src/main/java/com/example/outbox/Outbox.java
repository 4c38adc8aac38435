package com.example.outbox;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

@Entity
class Outbox {

    @Id
    @GeneratedValue
    long id;

    String item = "";
    boolean isSent;
}
