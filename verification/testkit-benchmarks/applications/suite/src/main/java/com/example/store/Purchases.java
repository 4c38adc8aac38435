package com.example.store;

import org.springframework.data.jpa.repository.JpaRepository;

interface Purchases extends JpaRepository<Purchase, String> {
    long countByStatus(String status);
}
