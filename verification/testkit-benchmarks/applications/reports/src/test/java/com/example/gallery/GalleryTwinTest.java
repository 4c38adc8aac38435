package com.example.gallery;

import org.springframework.test.context.TestPropertySource;

@TestPropertySource(properties = "corrected=true")
class GalleryTwinTest extends GalleryTest {}
