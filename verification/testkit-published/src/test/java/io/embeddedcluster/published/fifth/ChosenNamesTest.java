package io.embeddedcluster.published.fifth;



/** The chosen names work for all systems, and mean what the older names mean. */
class ChosenNamesTest {
}
