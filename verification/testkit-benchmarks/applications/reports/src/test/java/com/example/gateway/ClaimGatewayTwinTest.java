package com.example.gateway;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class ClaimGatewayTwinTest extends ClaimGatewayTest {}
