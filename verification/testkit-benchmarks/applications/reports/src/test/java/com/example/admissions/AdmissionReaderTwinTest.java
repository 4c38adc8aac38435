package com.example.admissions;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class AdmissionReaderTwinTest extends AdmissionReaderTest {}
