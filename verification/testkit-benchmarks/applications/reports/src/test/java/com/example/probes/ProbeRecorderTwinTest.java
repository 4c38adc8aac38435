package com.example.probes;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class ProbeRecorderTwinTest extends ProbeRecorderTest {}
