package com.example.scheduler;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class JobDaemonTwinTest extends JobDaemonTest {}
