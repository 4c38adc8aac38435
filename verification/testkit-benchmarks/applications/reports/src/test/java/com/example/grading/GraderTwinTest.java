package com.example.grading;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class GraderTwinTest extends GraderTest {}
