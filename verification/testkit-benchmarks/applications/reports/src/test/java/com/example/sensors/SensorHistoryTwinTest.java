package com.example.sensors;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class SensorHistoryTwinTest extends SensorHistoryTest {}
