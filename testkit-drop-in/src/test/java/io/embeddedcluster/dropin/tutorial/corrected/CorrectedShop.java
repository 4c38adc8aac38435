package io.embeddedcluster.dropin.tutorial.corrected;

import io.embeddedcluster.dropin.ExploredEngineTest;
import org.springframework.boot.test.context.SpringBootTest;

/** The corrected service on real servers. */
@SpringBootTest(
        classes = Shipping.class,
        properties = "spring.datasource.url=jdbc:tc:postgresql:14:///shop?TC_INITSCRIPT=keyed.sql")
public class CorrectedShop extends ExploredEngineTest.ShippingTestCase {}
