package com.example.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.jdbc.AutoConfigureTestDatabase;
import org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest;

@DataJpaTest
@AutoConfigureTestDatabase(replace = AutoConfigureTestDatabase.Replace.NONE)
class PurchasesTest extends Servers {
    @Test
    void countsByStatus(@Autowired Purchases purchases) {
        purchases.save(Purchase.of("belt", "reserved"));

        assertThat(purchases.countByStatus("reserved")).isOne();
    }
}
