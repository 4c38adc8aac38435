package com.example.accounts;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class ProvisionerTwinTest extends ProvisionerTest {}
