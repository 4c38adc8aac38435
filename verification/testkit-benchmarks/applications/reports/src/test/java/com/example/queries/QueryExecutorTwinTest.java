package com.example.queries;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class QueryExecutorTwinTest extends QueryExecutorTest {}
