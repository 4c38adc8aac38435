package com.example.vouchers;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class VoucherJobsTwinTest extends VoucherJobsTest {}
